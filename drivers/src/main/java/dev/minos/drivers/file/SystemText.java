package dev.minos.drivers.file;

import dev.minos.system.internal.spi.Secrets;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a system file, and its secrets.
 *
 * @param copy what a run keeps: the text, or if secrets are written in it, the masked text and the name of the original
 */
public record SystemText(String whole, String copy, Secrets secrets) {
    private static final Pattern VARIABLE = Pattern.compile("\\{secret:([A-Za-z_]\\w*)}");

    /** Asterisks would begin an alias. */
    private static final String MASK = "MASKED";

    private static final String ORIGIN = "\n# Minos reads the masked secrets from ";

    /** @param text valid YAML, all of whose variables are set */
    public static SystemText of(String file, String text) {
        Stream<String> read =
                VARIABLE.matcher(text).results().flatMap(one -> Stream.ofNullable(System.getenv(one.group(1))));
        String masked = masked(text);
        return new SystemText(
                text,
                masked.equals(text) ? text : masked + ORIGIN + Path.of(file).toAbsolutePath() + "\n",
                new Secrets(Stream.concat(written(text).stream(), read), word -> isOrdinary(word, text)));
    }

    private static List<String> found(String text) {
        return SecretFinder.in(VARIABLE.matcher(text).replaceAll("SECRET_VARIABLE"));
    }

    private static List<String> written(String text) {
        return found(text).stream()
                .filter(word -> !word.contains("SECRET_VARIABLE") && !word.contains(MASK))
                .toList();
    }

    /** A secret may be repeated where it cannot be recognized, so it is masked everywhere unless it is an ordinary word. */
    private static String masked(String text) {
        Map<Boolean, List<String>> ordinary =
                written(text).stream().distinct().collect(Collectors.partitioningBy(word -> isOrdinary(word, text)));
        String rest = ordinary.getOrDefault(true, List.of()).stream().reduce(text, SystemText::maskedWhereFound);
        return new Secrets(ordinary.getOrDefault(false, List.of()).stream()).masked(rest, MASK);
    }

    /** Whether a secret is a plain word or a small number that is also a key of the file, or the value of a harmless one. */
    private static boolean isOrdinary(String word, String text) {
        return word.matches("[a-z]{4,12}|\\d{4,5}")
                && Pattern.compile("(?m)(^|[{,]) *%1$s:\\s|: +['\"]?%1$s['\"]? *([,}]|$)".formatted(word))
                        .matcher(maskedWhereFound(text, word))
                        .find();
    }

    /** Masks the word at each place where any other word would be a secret too. Anchors and aliases stay. */
    private static String maskedWhereFound(String text, String word) {
        String probe = "SECRET_PROBE";
        return Pattern.compile("(?<!\\w)(?<![&*][\\w-]{0,60})" + word + "(?!\\w)")
                .matcher(text)
                .replaceAll(place -> {
                    String other = text.substring(0, place.start()) + probe + text.substring(place.end());
                    return found(other).stream().anyMatch(secret -> secret.contains(probe)) ? MASK : word;
                });
    }

    /** Replaces each {@code {secret:NAME}} by the value of that variable. */
    public static String withVariables(String value) {
        return VARIABLE.matcher(value).replaceAll(variable -> {
            String secret = System.getenv(variable.group(1));
            if (secret == null || secret.isEmpty()) {
                throw new IllegalArgumentException("Set the environment variable " + variable.group(1) + ".");
            }
            return Matcher.quoteReplacement(secret);
        });
    }

    /** The file itself, or the original of a masked copy. That may also be in the working directory, as after a download. */
    public static Path original(Path file) throws IOException {
        String text = YamlMap.textOf(file);
        int end = text.lastIndexOf(ORIGIN);
        if (end < 0 || !text.contains(MASK)) {
            return file;
        }
        String copy = text.substring(0, end);
        Path named = Path.of(text.substring(end + ORIGIN.length()).strip());
        for (Path candidate : List.of(named, Path.of(String.valueOf(named.getFileName())))) {
            String original = Files.isRegularFile(candidate) ? YamlMap.textOf(candidate) : "";
            if (!original.isEmpty()) {
                YamlMap ignored = YamlMap.parse(candidate.toString(), original);
                if (masked(original).equals(copy)) {
                    return candidate;
                }
            }
        }
        throw YamlMap.parse(file.toString(), text)
                .mistake(
                        "name",
                        "The secrets of this copy are masked, and its original " + named
                                + (Files.exists(named) ? " has changed" : " is missing")
                                + ". Name your file with --system.");
    }
}
