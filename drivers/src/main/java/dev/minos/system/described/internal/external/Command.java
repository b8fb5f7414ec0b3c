package dev.minos.system.described.internal.external;

import dev.minos.fault.Durations;
import dev.minos.fault.Tools;
import dev.minos.system.described.internal.driver.Fields;
import dev.minos.system.internal.preflight.Excerpt;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * A command of a system file with its placeholders filled in. It runs without a shell and in a session of its own, so
 * that Ctrl-C does not cut it short and a server that it starts outlives Minos.
 *
 * @param location its file and line
 */
record Command(String key, String location, List<String> words, Duration timeout) {
    private static final int MOST_BYTES = 4096;

    /** How a command ended. */
    record Exit(int code, String output) {}

    /** Runs it, and fails unless it exits with 0. */
    void run(LongConsumer onStart) throws IOException {
        Exit exit = execute(onStart);
        if (exit.code() != 0) {
            throw new IOException(this + " exited with " + exit.code()
                    + (exit.output().isEmpty() ? "" : ": " + Excerpt.of(exit.output())));
        }
    }

    /** @param onStart gets the process id */
    Exit execute(LongConsumer onStart) throws IOException {
        // Not a pipe, which a server that the command starts would keep open.
        Path output = Files.createTempFile("minos-" + key, ".log");
        try {
            Process process = new ProcessBuilder(detached(words))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            process.getOutputStream().close();
            onStart.accept(process.pid());
            if (!ends(process, timeout)) {
                throw new IOException(this + " did not exit within " + Durations.text(timeout) + " and was killed");
            }
            try (InputStream in = Files.newInputStream(output)) {
                return new Exit(
                        process.exitValue(), new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8).strip());
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    /** Whether it exits in time; if not, it is killed with its descendants. An interrupt does not end the wait. */
    static boolean ends(Process process, Duration timeout) {
        boolean hasEnded = process.onExit()
                .thenApply(ended -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!hasEnded) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        return hasEnded;
    }

    static List<String> detached(List<String> command) {
        return Tools.find("setsid")
                .map(setsid -> Fields.concat(List.of(setsid.toString()), command))
                .orElse(command);
    }

    /** Without the arguments, which may hold credentials. */
    @Override
    public String toString() {
        return "the command '" + key + "' (" + location + ")";
    }
}
