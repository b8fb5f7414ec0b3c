package dev.minos.drivers.process;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.Symptoms;
import dev.minos.drivers.message.Lines;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs a file's {@code setup} until it has succeeded once. It never runs after that, so it cannot repair what a fault
 * destroys. Belongs to the thread that starts the cluster.
 */
final class Setup {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration OUTPUT_PATIENCE = Duration.ofMillis(500);

    /** @param words empty if the file has no {@code setup} */
    record Command(List<Template> words, String location) {}

    private final Command command;
    private final Programs programs;
    private final Nodes nodes;
    private final Duration patience;
    private @Nullable Long deadlineNanos;
    private boolean isDone;

    /** @param patience for all attempts together */
    Setup(Command command, Programs programs, Nodes nodes, Duration patience) {
        this.command = command;
        this.programs = programs;
        this.nodes = nodes;
        this.patience = patience;
        this.isDone = command.words().isEmpty();
    }

    boolean isDone() {
        return isDone;
    }

    /** One attempt, if every node listens. Throws only when the patience has run out. */
    void attempt() throws IOException {
        if (!isDone && nodes.names().stream().map(nodes::address).allMatch(Symptoms::accepts)) {
            run();
        }
    }

    void finish() throws IOException {
        while (!isDone) {
            run();
        }
    }

    private void run() throws IOException {
        if (deadlineNanos == null) {
            deadlineNanos = System.nanoTime() + patience.toNanos();
        }
        long deadline = deadlineNanos;
        String failure = failure();
        isDone = failure == null;
        if (isDone) {
            return;
        }
        if (System.nanoTime() - deadline > 0 || nodes.hasCrashed()) {
            throw new IOException("The cluster could not be set up (" + command.location() + "): 'setup' " + failure);
        }
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    /** Null if the command exited with 0. */
    private @Nullable String failure() throws IOException {
        Process process = programs.start(
                programs.builder(command.words(), nodes.names().get(0)).redirectErrorStream(true));
        Deque<String> output = new ConcurrentLinkedDeque<>();
        Thread reader = Threads.start(
                "minos-setup-output",
                () -> Lines.read(process.getInputStream(), line -> {
                    output.addLast(nodes.masked(line));
                    if (output.size() > Lines.SHOWN) {
                        output.removeFirst();
                    }
                }));
        try {
            process.getOutputStream().close();
            boolean exited = process.waitFor(patience.toNanos(), TimeUnit.NANOSECONDS);
            if (exited && process.exitValue() == 0) {
                return null;
            }
            reader.join(OUTPUT_PATIENCE.toMillis());
            return (exited
                            ? "exited with code " + process.exitValue()
                            : "did not exit within " + patience.toSeconds() + " s")
                    + "." + (output.isEmpty() ? "" : Lines.indented(" Its output ends with:", output));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("'setup' was interrupted.");
        } finally {
            Commands.kill(process);
        }
    }
}
