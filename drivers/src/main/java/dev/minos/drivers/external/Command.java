package dev.minos.drivers.external;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A command of a system file with its placeholders filled in. It runs without a shell and in a session of its own, so
 * that Ctrl-C does not cut it short and a server that it starts outlives Minos.
 *
 * @param location its file and line
 */
record Command(String key, String location, List<String> words, Duration timeout) {
    /** Runs it, and fails unless it exits with 0. */
    void run(LongConsumer onStart) throws IOException {
        Commands.Result exit = execute(onStart);
        if (exit.code() != 0) {
            throw new IOException(
                    this + " exited with " + exit.code() + (exit.out().isEmpty() ? "" : ": " + Excerpt.of(exit.out())));
        }
    }

    /** @param onStart gets the process id */
    Commands.Result execute(LongConsumer onStart) throws IOException {
        Commands.Result exit =
                Commands.attempt(Commands.builder(words).redirectErrorStream(true), timeout, Commands.NEVER, onStart);
        if (exit == null) {
            throw new IOException(this + " did not exit within " + Durations.text(timeout) + " and was killed");
        }
        return exit;
    }

    /** Without the arguments, which may hold credentials. */
    @Override
    public String toString() {
        return "the command '" + key + "' (" + location + ")";
    }
}
