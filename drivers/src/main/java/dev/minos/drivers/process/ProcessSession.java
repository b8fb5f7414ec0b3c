package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.process.ProgramException.Kind;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client inside a {@link Program}, used by one thread at a time. It gets no request before it has responded to the
 * one before, and is closed if it does not, so no line can be taken for the response to a later request.
 */
final class ProcessSession {
    private final Program program;
    private final Patience patience;
    private final int number;
    private final BlockingQueue<String> output = new ArrayBlockingQueue<>(16);
    /** The types of request that have succeeded, so that what they need is loaded. */
    private final Set<String> warm = new HashSet<>();

    private String type = "";
    private long lastId;
    private long sentNanos;
    private volatile long receivedNanos;
    private boolean isInitialized;
    private volatile boolean isClosed;
    /** The request that has timed out and whose response is still to be skipped; 0 if there is none. */
    private volatile long overdueId;

    /** Sends {@code init}. Any response to it shows that the client has started. */
    ProcessSession(Program program, ObjectNode init, Patience patience) {
        this.program = program;
        this.patience = patience;
        this.number = program.nextClient();
        send(init);
    }

    int number() {
        return number;
    }

    /** Called by the program's reader. Lines that fill the queue are no responses, and it fails at the first of them. */
    void receive(String line) {
        receivedNanos = System.nanoTime();
        output.offer(line);
    }

    /** One whose program has exited while starting stays usable until a call has reported that. */
    boolean isUsable() {
        return !isClosed && (!isInitialized || program.isAlive());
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
        closeUnlessItResponds(warm.contains(type) ? Patience.LEAST : patience.forFirst(type), timeout);
        String message = "gave no response within its timeout of " + timeout.toMillis() + " ms";
        throw new ProgramException(Kind.SILENT, true, message, program.stderr());
    }

    private void closeUnlessItResponds(Duration within, Duration passed) {
        long id = lastId;
        String missed = type;
        overdueId = id;
        Runnable expire = () -> {
            synchronized (this) {
                if (overdueId == id && isBusy()) {
                    patience.missed(missed, within.compareTo(passed) > 0 ? within : passed);
                    close();
                }
            }
        };
        if (within.compareTo(passed) <= 0) {
            expire.run();
        } else {
            CompletableFuture.delayedExecutor(within.minus(passed).toNanos(), TimeUnit.NANOSECONDS)
                    .execute(expire);
        }
    }

    private void skipLateResponse(long deadline) throws ProgramException {
        String line = next(deadline);
        synchronized (this) {
            if (line == null || isClosed) {
                throw new ProgramException(Kind.NOT_READY, false, "was busy with an earlier request", program.stderr());
            }
            overdueId = 0;
        }
        response(line);
    }

    private void awaitInit(long deadline) throws ProgramException {
        long last = sentNanos + patience.forInit().toNanos();
        String line = next(last - deadline < 0 ? last : deadline);
        patience.starting(Duration.ofNanos((line == null ? System.nanoTime() : receivedNanos) - sentNanos));
        if (line == null) {
            String what = "was still starting at the timeout";
            throw System.nanoTime() - last < 0
                    ? new ProgramException(
                            Kind.NOT_READY,
                            false,
                            patience.startsSlowly() ? Sends.ownWait(what) : what,
                            program.stderr())
                    : failure(Kind.BROKEN, whySilent());
        }
        response(line);
        isInitialized = true;
    }

    /** Output that appears only when the input ends was in a buffer. */
    private String whySilent() {
        program.closeInput();
        String line = next(System.nanoTime() + Program.EXIT_PATIENCE.toNanos());
        return line == null || line.equals(Program.END)
                ? "did not respond to init within " + patience.forInit().toSeconds()
                        + " s. It must respond to each line on stdin with one line on stdout, and flush it"
                : "responded to init only when its stdin was closed. It must end each response with a newline and"
                        + " flush stdout (in Python: print(..., flush=True))";
    }

    private ObjectNode response(String line) throws ProgramException {
        if (line.equals(Program.END)) {
            throw failure(Kind.EXITED, program.end());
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
        // A refusal can be quick because it skips the slow part.
        boolean succeeded = !response.path("type").asText().equals("error")
                && response.path("ready").asBoolean(true);
        if ((succeeded || !isInitialized) && warm.add(type)) {
            patience.succeeded(type, Duration.ofNanos(receivedNanos - sentNanos));
        }
        return response;
    }

    private void send(ObjectNode body) {
        type = body.path("type").asText();
        sentNanos = System.nanoTime();
        lastId = program.send(this, body);
    }

    private @Nullable String next(long deadline) {
        try {
            return output.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** The process has ended or broken the protocol, so none of its sessions can go on. */
    private ProgramException failure(Kind kind, String message) {
        isClosed = true;
        return new ProgramException(kind, isInitialized, message, program.lastWords());
    }

    void close() {
        isClosed = true;
        program.close(this);
        // Wakes a caller that waits for the late response.
        output.offer(Program.END);
    }
}
