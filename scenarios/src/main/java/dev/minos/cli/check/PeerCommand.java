package dev.minos.cli.check;

import dev.minos.cli.support.UsageException;
import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Another checker, as a command in which {@code {file}} stands for the history, to be timed. Its verdict is the last
 * word that it prints; what that means is for the reader.
 */
public final class PeerCommand {
    static final String FILE = "{file}";
    private static final Pattern WORDS = Pattern.compile("\\s+");

    private final List<String> words;
    private double sumMillis;
    private int silent;

    /** @throws IllegalArgumentException if the command does not say where the file goes */
    public PeerCommand(String command) {
        this.words = List.of(WORDS.split(command.trim(), -1));
        if (words.stream().noneMatch(word -> word.contains(FILE))) {
            throw new IllegalArgumentException(
                    "--peer is '" + command + "', expected a command with " + FILE + " in place of the history file.");
        }
    }

    /** The median of that many runs, and the verdict; or why there is none. */
    String measure(Path file, int repetitions, Duration limit) {
        double[] millis = new double[repetitions];
        String verdict = "";
        for (int i = 0; i < repetitions; i++) {
            long start = System.nanoTime();
            Commands.Result result = run(file, limit);
            if (result == null) {
                silent++;
                return "no result";
            }
            millis[i] = (System.nanoTime() - start) / 1e6;
            String said = result.out();
            verdict = said.substring(Math.max(said.lastIndexOf(' '), said.lastIndexOf('\n')) + 1);
        }
        double median = CheckBench.median(millis);
        sumMillis += median;
        return String.format(Locale.ROOT, "%.1f %s", median, verdict);
    }

    /** Of all files that it answered for. */
    String sum() {
        return String.format(Locale.ROOT, "%.1f%s", sumMillis, silent == 0 ? "" : " (" + silent + " without a result)");
    }

    private Commands.@Nullable Result run(Path file, Duration limit) {
        List<String> command =
                words.stream().map(word -> word.replace(FILE, file.toString())).toList();
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            return Commands.attempt(builder, limit, Commands.ON_INTERRUPT, pid -> {});
        } catch (IOException e) {
            throw new UsageException("--peer could not be started: " + e.getMessage());
        }
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
