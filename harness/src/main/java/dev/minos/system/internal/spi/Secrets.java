package dev.minos.system.internal.spi;

import dev.minos.system.SystemUnderTest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The passwords and tokens of a system file or a Compose project: how they are recognized and masked. Immutable. */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Stream.of(), List.of());

    /**
     * The pattern of the settings whose values are secrets: any with such a word in its name, unless the name says that
     * it is about one. Prose has these words too, so most count only in an assignment or as an option.
     */
    public static final String NAME = "(?i:(?=--?\\w|[\\w.-]++[\"']?[ \\t]*[:=])"
            + "(?![\\w.-]*(empty|random|serializer|converter))"
            + "(?=[\\w.-]*(passw(or)?d|secret|(pass(phrase)?|pwd?|token|key|auth|credential|cookie|salt|encrypt)s?(?![a-z])))"
            + "[\\w.-]+(?<!file|path|dir|location|ttl|timeout|size|length|method|mode|type|plugin|encryption|enabled"
            + "|host|port|user|name)|PGPASSWORD_(?!FILE)\\w+|requirepass|masterauth|primaryauth|sentinel-pass"
            + "|auth-pass \\S+|(password|identified by)(?= +['\"])|^[ \\t]*password)";

    /** Its group is a password in a URL, in a rule of Redis' ACL, in an HTTP header, or after a user's name in an option. */
    public static final String INLINE = "(?:://[^\\s:/@]*:(?=[^\\s/@$]+@)|\\buser \\S+ on .*?>(?!/)|\\bBearer "
            + "|(?:--user[ =]| -u |\\buser add )\\W?\\w+:(?!\\d+\\s))([^\\s@\"']+)";

    private static final String MASK = "***";

    /** A short secret may be part of an ordinary word, so it must stand alone, or follow {@code -p} or a color code. */
    private static final String WORD = "(?=%s(?!\\w))(?:(?<!\\w)|(?<=-p|\\dm))%s";

    private static final Pattern ELLIPSIS = Pattern.compile("…|\\.\\.\\.");
    private static final int SHORTEST = 4;

    private final List<String> forms;
    private final Pattern pattern;
    private final List<String> configFiles;

    /** A system that has secrets. */
    public interface Source {
        Secrets secrets();
    }

    /**
     * @param values each line is a secret, unless it is too short or too common to be told from other text
     * @param configFiles those that Minos writes into a node's directory
     */
    public Secrets(Stream<String> values, List<String> configFiles) {
        // In reverse order, a password comes before any shorter one with which it begins.
        this.forms = values.flatMap(String::lines)
                .map(String::strip)
                .filter(word -> word.length() >= SHORTEST)
                .filter(word -> !word.matches("(?i)true|false|null|none|debug|info|warn|error|fatal|panic"))
                .flatMap(Secrets::forms)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        this.pattern = Pattern.compile(forms.stream()
                .map(word -> (word.length() < 10 ? WORD : "%s").replace("%s", Pattern.quote(word)) + "|")
                .collect(Collectors.joining("", "", "(?!)")));
        this.configFiles = List.copyOf(configFiles);
    }

    /** As it is, in a URL, in JSON, in YAML, in XML, and as bytes. */
    private static Stream<String> forms(String word) {
        return Stream.of(
                word,
                URLEncoder.encode(word, StandardCharsets.UTF_8),
                word.replaceAll("[\"\\\\]", "\\\\$0"),
                word.replace("'", "''"),
                word.replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace("\"", "&quot;"),
                new String(word.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    public static Secrets of(SystemUnderTest system) {
        return ForwardingSystem.find(system, Source.class).map(Source::secrets).orElse(NONE);
    }

    public boolean isEmpty() {
        return forms.isEmpty();
    }

    public List<String> configFiles() {
        return configFiles;
    }

    /** A quick test that is true of every text which any method here would change. */
    public boolean mayBeIn(String text) {
        return forms.stream().anyMatch(form -> text.contains(form.substring(0, SHORTEST)));
    }

    public String masked(String text) {
        return masked(text, MASK);
    }

    public String masked(String text, String mask) {
        return pattern.matcher(text).replaceAll(mask);
    }

    /** Has an asterisk for each character of a secret, so that positions in a log stay valid. */
    public String blanked(String text) {
        return pattern.matcher(text)
                .replaceAll(secret -> "*".repeat(secret.group().length()));
    }

    /** For a sentence that may quote a shortened line: also masks the start of a secret before an ellipsis. */
    public String maskedQuote(String sentence) {
        String text = masked(sentence);
        return ELLIPSIS.matcher(text).find() ? forms.stream().reduce(text, Secrets::withoutStart) : text;
    }

    private static String withoutStart(String text, String secret) {
        Matcher ellipsis = ELLIPSIS.matcher(text);
        while (ellipsis.find()) {
            for (int length = secret.length() - 1; length >= SHORTEST; length--) {
                int start = ellipsis.start() - length;
                if (text.regionMatches(start, secret, 0, length)) {
                    return withoutStart(text.substring(0, start) + text.substring(ellipsis.start()), secret);
                }
            }
        }
        return text;
    }
}
