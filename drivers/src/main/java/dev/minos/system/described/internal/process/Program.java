package dev.minos.system.described.internal.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import dev.minos.system.described.internal.process.ProgramException.Kind;
import dev.minos.system.internal.message.Json;
import dev.minos.system.internal.message.Lines;
import dev.minos.system.internal.preflight.Excerpt;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One process of a client program, used by one thread at a time. It gets no request before it has responded to
 * the one before, and is killed if it does not, so no line can be taken for the response to a later request.
 */
final class Program {
    private static final Duration EXIT_PATIENCE = Duration.ofMillis(500);

    /** A start costs more than a short timeout saves: clients that all start anew can keep each other from ever working. */
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(1);

    /** Stands for the end of the output; blank lines are never passed on. */
    private static final String END = "";

    private final Process process;
    private final Supplier<Duration> initPatience;
    private final long startedNanos = System.nanoTime();
    private final BlockingQueue<String> output = new ArrayBlockingQueue<>(16);
    private final Deque<String> stderr = new ArrayDeque<>();
    private final Thread stderrReader;
    private long lastId;
    private boolean isInitialized;
    private volatile boolean isKilled;
    /** The request that has timed out and whose response is still to be skipped; 0 if there is none. */
    private volatile long overdueId;

    /** Sends {@code init}. Any response to it shows that the program has started. */
    Program(Process process, ObjectNode init, Supplier<Duration> initPatience, Consumer<String> log) {
        this.process = process;
        this.initPatience = initPatience;
        Threads.start("minos-client-stdout", () -> {
            // A program that fills the queue has sent lines that are no responses, and fails at the first of them.
            Lines.read(process.getInputStream(), output::offer);
            output.offer(END);
        });
        this.stderrReader = Threads.start(
                "minos-client-stderr", () -> Lines.read(process.getErrorStream(), log.andThen(this::keep)));
        send(init);
    }

    private synchronized void keep(String line) {
        if (stderr.size() == Lines.SHOWN) {
            stderr.removeFirst();
        }
        stderr.addLast(line);
    }

    private synchronized List<String> stderr() {
        return List.copyOf(stderr);
    }

    /** One that has exited while starting stays usable until a call has reported that. */
    boolean isUsable() {
        return !isKilled && (!isInitialized || process.isAlive());
    }

    /** Whether it is still at work on a request that has timed out. */
    boolean isBusy() {
        return overdueId != 0 && output.isEmpty();
    }

    /** Adds a {@code msg_id} to the body, and returns the response to it. */
    ObjectNode call(ObjectNode body, Duration timeout) throws ProgramException {
        long deadline = System.nanoTime() + timeout.toNanos();
        if (!isInitialized) {
            awaitInit(deadline);
        }
        if (overdueId != 0) {
            skipLateResponse(deadline);
        }
        send(body);
        String line = next(deadline);
        if (line != null) {
            return response(line);
        }
        String message = "gave no response within its timeout of " + timeout.toMillis() + " ms";
        if (timeout.compareTo(LEAST_PATIENCE) >= 0) {
            throw failure(Kind.SILENT, message);
        }
        killUnlessItResponds(LEAST_PATIENCE.minus(timeout));
        throw new ProgramException(Kind.SILENT, true, message, stderr());
    }

    private void killUnlessItResponds(Duration within) {
        long id = lastId;
        overdueId = id;
        CompletableFuture.delayedExecutor(within.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> killIfBusyWith(id));
    }

    private synchronized void killIfBusyWith(long id) {
        if (overdueId == id && isBusy()) {
            kill();
        }
    }

    private void skipLateResponse(long deadline) throws ProgramException {
        String line = next(deadline);
        synchronized (this) {
            if (line == null || isKilled) {
                throw new ProgramException(Kind.NOT_READY, false, "was busy with an earlier request", stderr());
            }
            overdueId = 0;
        }
        response(line);
    }

    private void awaitInit(long deadline) throws ProgramException {
        long last = startedNanos + initPatience.get().toNanos();
        String line = next(last - deadline < 0 ? last : deadline);
        if (line == null) {
            throw System.nanoTime() - last < 0
                    ? new ProgramException(Kind.NOT_READY, false, "was still starting at the timeout", stderr())
                    : failure(Kind.BROKEN, whySilent());
        }
        response(line);
        isInitialized = true;
    }

    /** Output that appears only when the input ends was in a buffer. */
    private String whySilent() {
        closeInput();
        String line = next(System.nanoTime() + EXIT_PATIENCE.toNanos());
        return line == null || line.equals(END)
                ? "did not respond to init within " + initPatience.get().toSeconds()
                        + " s. It must respond to each line on stdin with one line on stdout, and flush it"
                : "responded to init only when its stdin was closed. It must end each response with a newline and"
                        + " flush stdout (in Python: print(..., flush=True))";
    }

    private ObjectNode response(String line) throws ProgramException {
        if (line.equals(END)) {
            throw failure(Kind.EXITED, awaitExit() ? "exited with code " + process.exitValue() : "closed its stdout");
        }
        ObjectNode response = Json.parse(line);
        if (response == null) {
            throw failure(Kind.BROKEN, "wrote a line to stdout that is not a JSON object: " + Excerpt.of(line));
        }
        if (!Objects.equals(Json.whole(response.path("in_reply_to")), lastId)) {
            throw failure(
                    Kind.BROKEN,
                    "wrote a response whose 'in_reply_to' is not the request's 'msg_id', " + lastId + ": "
                            + Excerpt.of(line));
        }
        return response;
    }

    private void send(ObjectNode body) {
        try {
            OutputStream input = process.getOutputStream();
            input.write((body.put("msg_id", ++lastId) + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (IOException exited) {
            // The end of its output follows, and is reported with its exit code.
        }
    }

    private @Nullable String next(long deadline) {
        try {
            return output.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private ProgramException failure(Kind kind, String message) {
        kill();
        if (kind != Kind.SILENT) {
            Threads.join(stderrReader, EXIT_PATIENCE);
        }
        return new ProgramException(kind, isInitialized, message, stderr());
    }

    private boolean awaitExit() {
        return Commands.await(process, EXIT_PATIENCE, Commands.ON_INTERRUPT);
    }

    private void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException exited) {
            // Nothing reads it any more.
        }
    }

    /** Also kills what it has started. Its stderr can still be read to the end. */
    void kill() {
        isKilled = true;
        Commands.kill(process);
        closeInput();
    }
}
