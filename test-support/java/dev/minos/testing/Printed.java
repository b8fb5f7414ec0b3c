package dev.minos.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prepares the output of a command for tests that look for several words in it. */
public final class Printed {
    private static final int COLUMNS = 100;
    private static final Pattern REPORT = Pattern.compile("(?m)^report   (/.*)/report.html$");
    private static final Pattern SENTENCE = Pattern.compile("(?m)^  \"sentence\" : \"(.*)\",$");

    private Printed() {}

    /** Returns the output with its wrapped lines joined. */
    public static String unwrapped(Object output) {
        StringBuilder text = new StringBuilder();
        String previous = null;
        for (String line : output.toString().split("\n", -1)) {
            String words = line.stripLeading();
            // Lines without a label are wrapped two columns earlier.
            boolean continues = previous != null
                    && line.startsWith("  ")
                    && previous.length() <= COLUMNS
                    && previous.length() + 1 + words.split(" ", 2)[0].length() > COLUMNS - 2;
            text.append(previous == null ? line : continues ? " " + words : "\n" + line);
            previous = line;
        }
        return text.toString();
    }

    /** Returns the {@link #unwrapped} output, followed by the whole verdict of each run beside the report that it names. */
    public static String withVerdicts(Object output) {
        StringBuilder text = new StringBuilder(unwrapped(output));
        Matcher report = REPORT.matcher(output.toString());
        if (!report.find() || !Files.isDirectory(Path.of(report.group(1)))) {
            return text.toString();
        }
        try (Stream<Path> files =
                Files.find(Path.of(report.group(1)), 2, (file, any) -> file.endsWith("verdict.json"))) {
            for (Path file : files.sorted().toList()) {
                SENTENCE.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> text.append(found.group(1).replace("\\\"", "\"") + "\n"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
