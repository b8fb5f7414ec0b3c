package dev.minos.scenario.internal.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.system.internal.spi.Secrets;
import java.io.UncheckedIOException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks secrets in a document that Minos is about to write. A password may equal a word or a value of the run itself, so
 * what Minos reads back as data stays as it is, such as the names and commands in JSON.
 */
public record MaskedText(Secrets secrets) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern STRING = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*:)?");
    private static final Pattern XML_TEXT = Pattern.compile("(?<==\")[^\"<]*(?=\")|(?<=>)[^<]+");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z]+([-/][a-z]+)*");
    private static final Predicate<String> IS_DATA = Pattern.compile(
                    "faults?|plan|struck|command|directory|report|scenario|run|started|key|value|expected")
            .asMatchPredicate();
    private static final Predicate<String> IS_LOG =
            Pattern.compile("trace|logged|error|example").asMatchPredicate();

    /** Returns an XML document without secrets in its texts and attributes. */
    public String xml(String text) {
        return XML_TEXT.matcher(text).replaceAll(part -> Matcher.quoteReplacement(secrets.masked(part.group())));
    }

    /** Returns a JSON document in its own layout, but without secrets in its sentences. */
    public String json(String text) {
        if (!secrets.mayBeIn(text)) {
            return text;
        }
        StringBuilder masked = new StringBuilder();
        String field = "";
        Matcher string = STRING.matcher(text);
        while (string.find()) {
            String value = decoded(string.group(1));
            boolean isField = string.group(2) != null;
            field = isField ? value : field;
            String shown = isData(field, value) ? value : secrets.masked(value);
            if (!shown.equals(value)) {
                string.appendReplacement(
                        masked, Matcher.quoteReplacement(TextNode.valueOf(shown) + (isField ? ":" : "")));
            }
        }
        return string.appendTail(masked).toString();
    }

    /** @param field the name of the latest field, which may be the string itself */
    private static boolean isData(String field, String string) {
        return IS_DATA.test(field) || (NAME.matcher(string).matches() && (string.equals(field) || !IS_LOG.test(field)));
    }

    private static String decoded(String literal) {
        try {
            return JSON.readTree(literal).asText();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
