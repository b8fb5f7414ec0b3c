package dev.minos.drivers.driver;

import com.fasterxml.jackson.databind.node.TextNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Text with places for names: {@code {key}}, or {@code {key|base64}} for the same in another form ({@code base64},
 * {@code url} for a path or a query, {@code json} for a JSON string with its quotes). Braces around anything but a word
 * are braces, so a body of JSON is written as it is.
 */
public record Template(String text) {
    private static final Pattern PLACE = Pattern.compile("\\{([a-z-][a-z0-9-]*)(?:\\|([a-z0-9]+))?}");
    private static final Map<String, UnaryOperator<String>> FORMS = Map.of(
            "base64", value -> Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)),
            "url", value -> URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"),
            "json", value -> TextNode.valueOf(value).toString());

    /** No name and no argument of a process can contain it. */
    private static final String END = "\0";

    public static final List<String> FORM_NAMES = List.of("base64", "json", "url");

    /** A word with a digit, such as {@code s3}, is a placeholder only where it has a value. Released files have it as text. */
    public static boolean mayBeText(String name) {
        return name.chars().anyMatch(Character::isDigit);
    }

    /** The names that it uses. */
    public List<String> names() {
        return PLACE.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** The names that any of them uses. */
    public static Set<String> names(Stream<Template> templates) {
        return templates.flatMap(template -> template.names().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** The forms that it uses, among them such as do not exist. */
    public List<String> forms() {
        return PLACE.matcher(text)
                .results()
                .map(match -> match.group(2))
                .filter(form -> form != null)
                .toList();
    }

    /** The text with every name replaced; an {@link IllegalArgumentException} names one that has no value. */
    public String fill(Map<String, String> values) {
        int brace = text.indexOf('{');
        if (brace < 0) {
            return text;
        }
        // Matcher.replaceAll would inspect every character of a large value three times.
        StringJoiner filled = new StringJoiner("");
        Matcher matcher = PLACE.matcher(text);
        int copied = 0;
        for (; brace >= 0; brace = text.indexOf('{', brace + 1)) {
            if (!matcher.region(brace, text.length()).lookingAt()) {
                continue;
            }
            String value = values.get(matcher.group(1));
            if (value == null && mayBeText(matcher.group(1))) {
                continue;
            }
            if (value == null) {
                throw new IllegalArgumentException("'" + matcher.group() + "' has no value here");
            }
            String form = matcher.group(2);
            UnaryOperator<String> inForm = form == null ? UnaryOperator.identity() : FORMS.get(form);
            if (inForm == null) {
                throw new IllegalArgumentException("unknown format '" + form + "'");
            }
            filled.add(text.substring(copied, brace)).add(inForm.apply(value));
            copied = matcher.end();
        }
        return filled.add(text.substring(copied)).toString();
    }

    /** Makes an argument that is just {@code {name}} stand for all of these, in a command filled with the values. */
    public static void putArguments(Map<String, String> values, String name, List<String> arguments) {
        String joined = arguments.stream().map(word -> word + END).collect(Collectors.joining());
        values.put(END + "{" + name + "}", joined);
    }

    /** The arguments of a command. */
    public static List<String> fill(Collection<Template> templates, Map<String, String> values) {
        return templates.stream().flatMap(word -> word.arguments(values)).toList();
    }

    private Stream<String> arguments(Map<String, String> values) {
        String several = values.get(END + text);
        String[] words = several == null ? null : several.split(END, -1);
        return words == null ? Stream.of(fill(values)) : Arrays.stream(words, 0, words.length - 1);
    }
}
