package dev.minos.system.internal.compose;

import dev.minos.fault.Tools;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs programs to completion, in sessions of their own, so that Ctrl-C reaches only the testbed. Thread-safe. */
final class Commands {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> SETSID = Tools.find("setsid").isPresent() ? List.of("setsid") : List.of();
    private static final int LAST_LINES = 5;

    private Commands() {}

    record Result(int code, String out, String err) {
        /** The end of its error output, on one line. */
        String complaint() {
            List<String> lines = (err.isBlank() ? out : err)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
            return String.join(" ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        }
    }

    static ProcessBuilder builder(List<String> command) {
        return new ProcessBuilder(concat(SETSID, command)).redirectInput(new File("/dev/null"));
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    static Result run(List<String> command) throws IOException {
        return run(command, PATIENCE, () -> false);
    }

    /** An interrupt does not end the wait, since cleanup must complete; {@code cancelled} does. */
    static Result run(List<String> command, Duration patience, BooleanSupplier cancelled) throws IOException {
        Path out = Files.createTempFile("minos-command", ".out");
        Path err = Files.createTempFile("minos-command", ".err");
        try {
            Process process = builder(command)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            if (!await(process, patience, cancelled)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IOException("'" + String.join(" ", command) + "' "
                        + (cancelled.getAsBoolean() ? "was cancelled." : "timed out."));
            }
            return new Result(process.exitValue(), text(out), text(err));
        } finally {
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
        }
    }

    /** Whether the process has exited. */
    static boolean await(Process process, Duration patience, BooleanSupplier cancelled) {
        long deadline = System.nanoTime() + patience.toNanos();
        boolean interrupted = false;
        while (process.isAlive() && !cancelled.getAsBoolean() && System.nanoTime() - deadline < 0) {
            try {
                process.waitFor(100, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !process.isAlive();
    }

    private static String text(Path file) throws IOException {
        // Not a channel, which an interrupt would close.
        try (InputStream in = new FileInputStream(file.toFile())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
