package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.message.Lines;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/** One process of a client program. It passes each line of its output to the {@link ProcessSession} that it is for. Thread-safe. */
final class Program {
    static final Duration EXIT_PATIENCE = Duration.ofMillis(500);

    /** Stands for the end of the output; blank lines are never passed on. */
    static final String END = "";

    private final Process process;
    private final boolean isShared;
    private final Deque<String> stderr = new ArrayDeque<>();
    private final Thread stderrReader;
    /** A program that stops reading must not hold a client beyond its timeout. Its {@code init} limit bounds the queue. */
    private final ExecutorService writer = Executors.newSingleThreadExecutor(Threads.named("minos-client-stdin"));
    /** By the {@code msg_id} of their latest request. */
    private final Map<Long, ProcessSession> sessions = new HashMap<>();

    private long lastId;
    private int lastClient;
    private boolean hasEnded;
    private volatile boolean isKilled;

    /** @param log records a line of its stderr, and returns it as recorded */
    Program(Process process, boolean isShared, UnaryOperator<String> log) {
        this.process = process;
        this.isShared = isShared;
        this.stderrReader = Threads.start(
                "minos-client-stderr", () -> Lines.read(process.getErrorStream(), line -> keep(log.apply(line))));
    }

    /** Sends a request with its {@code msg_id}, which it returns. The first starts the reader, so no line is missed. */
    synchronized long send(ProcessSession session, ObjectNode body) {
        if (lastId == 0) {
            Threads.start("minos-client-stdout", this::read);
        }
        sessions.values().remove(session);
        write(session, body);
        sessions.put(lastId, session);
        if (hasEnded) {
            session.receive(END);
        }
        return lastId;
    }

    private void write(ProcessSession session, ObjectNode body) {
        ObjectNode request = isShared ? body.put("client", session.number()) : body;
        byte[] line = (request.put("msg_id", ++lastId) + "\n").getBytes(StandardCharsets.UTF_8);
        toInput(() -> {
            process.getOutputStream().write(line);
            process.getOutputStream().flush();
        });
    }

    private interface Output {
        void run() throws IOException;
    }

    private synchronized void toInput(Output output) {
        if (!writer.isShutdown()) {
            writer.execute(() -> {
                try {
                    output.run();
                } catch (IOException exited) {
                    // The end of its output follows, and is reported with its exit code.
                }
            });
        }
    }

    private void read() {
        Lines.read(process.getInputStream(), this::route);
        synchronized (this) {
            hasEnded = true;
            sessions.values().forEach(session -> session.receive(END));
            closeInput();
        }
    }

    /** A line that responds to no request fails every session, and the late response of a closed one is dropped. */
    private void route(String line) {
        ObjectNode response = isShared ? Json.parse(line) : null;
        Long id = response == null ? null : Json.whole(response.path("in_reply_to"));
        synchronized (this) {
            if (id == null || id < 1 || id > lastId) {
                sessions.values().forEach(session -> session.receive(line));
            } else if (sessions.containsKey(id)) {
                sessions.get(id).receive(line);
            }
        }
    }

    synchronized int nextClient() {
        return ++lastClient;
    }

    /** Ends a session, and with it a process that is not shared. */
    synchronized void close(ProcessSession session) {
        if (!isShared) {
            kill();
        } else if (sessions.values().remove(session)) {
            write(session, Json.body("close"));
        }
    }

    synchronized boolean isAlive() {
        return !isKilled && !hasEnded && process.isAlive();
    }

    private synchronized void keep(String line) {
        if (stderr.size() == Lines.SHOWN) {
            stderr.removeFirst();
        }
        stderr.addLast(line);
    }

    synchronized List<String> stderr() {
        return List.copyOf(stderr);
    }

    /** Why its output has ended. */
    String end() {
        return Commands.await(process, EXIT_PATIENCE, Commands.ON_INTERRUPT)
                ? "exited with code " + process.exitValue()
                : "closed its stdout";
    }

    synchronized void closeInput() {
        toInput(() -> process.getOutputStream().close());
        writer.shutdown();
    }

    /** Also kills what it has started. */
    void kill() {
        isKilled = true;
        Commands.kill(process);
        closeInput();
    }

    /** Kills it, and returns the end of its stderr. */
    List<String> lastWords() {
        kill();
        Threads.join(stderrReader, EXIT_PATIENCE);
        return stderr();
    }
}
