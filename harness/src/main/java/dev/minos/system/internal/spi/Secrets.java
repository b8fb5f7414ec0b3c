package dev.minos.system.internal.spi;

import dev.minos.system.SystemUnderTest;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The passwords and tokens of a system file or a Compose project: how they are recognized and masked. Instances are
 * immutable.
 */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Stream.of());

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

    /**
     * The pattern whose group is a password in a URL, in a rule of Redis' ACL, in an HTTP header, or after a user's
     * name in an option.
     */
    public static final String INLINE = "(?:://[^\\s:/@]*:(?=[^\\s/@$]+@)|\\buser \\S+ on .*?>(?!/)|\\bBearer "
            + "|(?:--user[ =]| -u |\\buser add )\\W?\\w+:(?!\\d+\\s))([^\\s@\"']+)";

    private static final String MASK = "***";

    private final List<SecretPattern> secrets;
    private final Pattern starts;
    private final Pattern pattern;

    /** A system that has secrets. */
    public interface Source {
        Secrets secrets();
    }

    public Secrets(Stream<String> values) {
        this(values, word -> false);
    }

    /**
     * @param values each line is a secret, unless it is too short or too common to be told from other text
     * @param isOrdinary whether a secret is also an ordinary word of the run, which a mask would give away
     */
    public Secrets(Stream<String> values, Predicate<String> isOrdinary) {
        this.secrets = values.flatMap(String::lines)
                .map(String::strip)
                .filter(word -> word.codePoints().count() >= SecretPattern.SHORTEST)
                .filter(word -> !word.matches("(?i)true|false|null|none|debug|info|warn|error|fatal|panic"))
                .flatMap(word -> Stream.concat(Stream.of(word), SecretPattern.inBase64(word)))
                .distinct()
                // A password comes before any shorter one with which it begins.
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(word -> new SecretPattern(word, isOrdinary.test(word)))
                .toList();
        this.starts = Pattern.compile(any(SecretPattern::start));
        this.pattern = Pattern.compile(any(SecretPattern::whole) + "|" + any(SecretPattern::shortened));
    }

    private String any(Function<SecretPattern, String> form) {
        return secrets.isEmpty() ? "(?!)" : secrets.stream().map(form).collect(Collectors.joining("|"));
    }

    public static Secrets of(SystemUnderTest system) {
        return ForwardingSystem.find(system, Source.class).map(Source::secrets).orElse(NONE);
    }

    public boolean isEmpty() {
        return secrets.isEmpty();
    }

    /**
     * Returns whether a text may contain a secret. The test is quick, and true of every text that any method here would
     * change.
     */
    public boolean mayBeIn(String text) {
        return secrets.stream().anyMatch(secret -> text.contains(secret.literal()))
                && starts.matcher(text).find();
    }

    public String masked(String text) {
        return masked(text, MASK);
    }

    public String masked(String text, String mask) {
        return mayBeIn(text) ? pattern.matcher(text).replaceAll(mask) : text;
    }

    /** Returns the text with an asterisk for each character of a secret, so that positions in a log stay valid. */
    public String blanked(String text) {
        return mayBeIn(text)
                ? pattern.matcher(text)
                        .replaceAll(secret -> "*".repeat(secret.group().length()))
                : text;
    }
}
