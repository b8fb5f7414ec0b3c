package dev.minos.drivers.file;

import dev.minos.system.internal.spi.Secrets;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    public static SystemText of(String file, String text, List<String> configFiles) {
        List<String> written = written(text);
        Stream<String> read =
                VARIABLE.matcher(text).results().flatMap(one -> Stream.ofNullable(System.getenv(one.group(1))));
        String masked = masked(text, written);
        return new SystemText(
                text,
                masked.equals(text) ? text : masked + ORIGIN + Path.of(file).toAbsolutePath() + "\n",
                new Secrets(Stream.concat(written.stream(), read), configFiles));
    }

    private static List<String> written(String text) {
        return SecretFinder.in(VARIABLE.matcher(text).replaceAll("SECRET_VARIABLE")).stream()
                .filter(word -> !word.contains("SECRET_VARIABLE") && !word.contains(MASK))
                .toList();
    }

    private static String masked(String text, List<String> written) {
        return new Secrets(written.stream(), List.of()).masked(text, MASK);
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
                if (masked(original, written(original)).equals(copy)) {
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
