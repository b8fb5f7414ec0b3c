package dev.minos.system.internal.spi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The regular expressions of one secret. Each character but ASCII letters and digits may be escaped in any usual way. */
final class SecretPattern {
    static final int SHORTEST = 4;

    /** So many characters from the start of a secret count as the secret. */
    private static final int ENOUGH = 12;

    private static final int SHORTEST_IN_BASE64 = 8;

    /** Such a secret may be part of another word or number. */
    private static final Pattern COMMON = Pattern.compile(".{0,5}|\\p{L}\\p{Ll}{0,8}|\\p{Lu}{0,9}|[\\d.-]{0,9}");

    /** What ends in a word's character and is no part of the next word: an escape, a color code, or the option -p. */
    private static final String BORDER = "-p|\\dm|\\\\[a-z]|\\\\[0-7]{1,3}|(?:%|\\\\x|\\\\u00|%25)\\p{XDigit}{2}";

    private static final Map<String, String> NAMED = Map.of(
            "&", "&amp;|", "<", "&lt;|", ">", "&gt;|", "\"", "&quot;|", "'", "&apos;|''|", " ", "\\+|", "\t", "\\\\t|");

    private final String secret;
    private final boolean isOrdinary;
    private final List<String> characters;
    private final String literal;

    SecretPattern(String secret, boolean isOrdinary) {
        this.secret = secret;
        this.isOrdinary = isOrdinary;
        this.characters = secret.codePoints().mapToObj(SecretPattern::escaped).toList();
        this.literal = Stream.of(secret.substring(0, SHORTEST).split("\\P{Alnum}"))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** The characters that the secret determines in Base64, at each of the three offsets; none if they could occur by chance. */
    static Stream<String> inBase64(String secret) {
        return IntStream.range(0, 3)
                .mapToObj(offset -> {
                    byte[] bytes = (" ".repeat(offset) + secret).getBytes(UTF_8);
                    return Base64.getEncoder()
                            .encodeToString(bytes)
                            .substring((4 * offset + 2) / 3, 4 * bytes.length / 3);
                })
                .filter(text -> text.length() >= SHORTEST_IN_BASE64);
    }

    /** As it is, as bytes, in a URL, in XML, or in a string literal, which may be within another one. */
    private static String escaped(int code) {
        String plain = Character.toString(code);
        if (code < 128 && Character.isLetterOrDigit(code)) {
            return plain;
        }
        byte[] bytes = plain.getBytes(UTF_8);
        return "\\\\{0,7}(?:%s(?i:%s|%s|\\\\[xu]\\{?0*%x}?|&#0*%d;|&#x0*%x;)|%s|%s)"
                .formatted(
                        NAMED.getOrDefault(plain, ""),
                        HexFormat.of().withPrefix("(?:%|\\\\{1,4}x)").formatHex(bytes),
                        HexFormat.of().formatHex(plain.getBytes(UTF_16BE)).replaceAll("....", "\\\\\\\\{1,4}u$0"),
                        code,
                        code,
                        code,
                        Pattern.quote(new String(bytes, ISO_8859_1)),
                        Pattern.quote(plain));
    }

    /** Text that every match has, which is much faster to search for than an expression. */
    String literal() {
        return literal;
    }

    /** Every match begins so. */
    String start() {
        return String.join("", characters.subList(0, SHORTEST));
    }

    String whole() {
        String all = String.join("", characters);
        if (isOrdinary) {
            return "(?<=[=:'\"])" + all + "(?!\\w)";
        }
        return COMMON.matcher(secret).matches()
                ? "(?=%1$s(?!\\w))(?:(?<!\\w)|(?<=%2$s))%1$s".formatted(all, BORDER)
                : all;
    }

    /** What a shortened line keeps: a start before an ellipsis, or enough of a start and whatever may belong to it. */
    String shortened() {
        int more = characters.size() - ENOUGH;
        String rest = more > 0 ? "[\\p{Alnum}%s]{0,%d}".formatted(Pattern.quote(secret), more) : "(?!)";
        for (int i = Math.min(ENOUGH, characters.size()) - 1; i >= SHORTEST; i--) {
            rest = "(?:" + characters.get(i) + rest + "|(?=…|\\.{3}))";
        }
        return start() + rest;
    }
}
