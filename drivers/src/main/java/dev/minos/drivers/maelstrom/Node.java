package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.message.Lines;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.record.Clause;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One node: its process, whose pipes are joined to the router. Every start begins with {@code init}. Thread-safe. */
final class Node {
    /** The inboxes of all nodes share it, and none gets more than an eighth. */
    private static final long INBOXES_BYTES = 256 << 20;

    private final String name;
    private final Router router;
    private final Journal journal;
    private final LocalProcess process;
    private final Consumer<Failure> onFailure;

    /** The first exists before its process, so that no message is lost while the cluster starts. */
    private volatile Life life;

    /** @param reason its sentence has no full stop */
    record Failure(Clause reason, String stderr) {
        String text() {
            return reason.sentence() + "." + stderr;
        }
    }

    /** From one start to its exit. */
    private final class Life {
        final Inbox inbox =
                new Inbox(journal, INBOXES_BYTES / Math.max(8, router.nodes().size()));
        volatile boolean isStarted;
        volatile boolean isInitialized;

        Life() {
            ObjectNode init = Json.body("init").put("node_id", name);
            router.nodes().forEach(init.putArray("node_ids")::add);
            inbox.add(router.direct(router.openClient(this::initialized), name, init.put("msg_id", 1)));
        }

        private void initialized(Message response) {
            if (response.body().path("type").asText().equals("init_ok")) {
                isInitialized = true;
            } else if (!isInitialized) {
                fail("responded to init with " + Excerpt.of(response.body().toString()) + " instead of init_ok");
            }
        }
    }

    /** Dates a message by the read that completed it. A node that floods the network waits here. */
    private final class Stdout extends FilterInputStream {
        long readNanos;

        Stdout(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            router.awaitRoom();
            int count = super.read(buffer, offset, length);
            readNanos = System.nanoTime();
            return count;
        }
    }

    /** @param onFailure is told when the node crashes or breaks the protocol */
    Node(NodeProcess.Spec spec, ProcessGuard guard, Router router, Journal journal, Consumer<Failure> onFailure) {
        this.name = spec.name();
        this.router = router;
        this.journal = journal;
        this.onFailure = onFailure;
        this.process = LocalProcess.piped(spec, guard, this::exited, this::started);
        this.life = new Life();
        router.attach(name, message -> life.inbox.add(message));
    }

    LocalProcess process() {
        return process;
    }

    boolean isUp() {
        return life.isInitialized && process.isAlive();
    }

    boolean isInitialized() {
        return life.isInitialized;
    }

    /** Of its process and the descendants that are alive. */
    Duration cpuTime() {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .flatMap(member -> member.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private void started(Process started) {
        Life current = life.isStarted ? new Life() : life;
        current.isStarted = true;
        life = current;
        Threads.start("minos-stdin-" + name, () -> current.inbox.writeTo(started.getOutputStream()));
        Threads.start("minos-stdout-" + name, () -> {
            read(started);
            Threads.afterExit(started, current.inbox::close);
        });
    }

    private void read(Process started) {
        Stdout stdout = new Stdout(started.getInputStream());
        Lines.read(stdout, line -> {
            String mistake = router.fromNode(name, line, stdout.readNanos);
            if (mistake != null && !wasCutShort(started)) {
                fail("wrote " + mistake + ": " + Excerpt.of(line));
            }
        });
    }

    /** A process that is killed can leave half a line. */
    private boolean wasCutShort(Process started) {
        return process.wasEnded() || process.pid() != started.pid();
    }

    private void exited(NodeProcess.Exit exit) {
        if (!exit.asked()) {
            String sentence = "Node " + name + " exited with code " + exit.code()
                    + (life.isInitialized ? "" : " before it responded to init");
            Clause reason = new Clause(Clause.Kind.EXIT, sentence, name, exit.code(), "");
            onFailure.accept(new Failure(reason, NodeLog.end(process.log())));
        }
    }

    /** Ends its input, which makes most programs exit and flush their output. */
    void closeInput() {
        process.foreseeEnd();
        life.inbox.close();
    }

    private void fail(String what) {
        onFailure.accept(failure(what));
    }

    /** @param what completes "Node n0" */
    Failure failure(String what) {
        return new Failure(Clause.Kind.OTHER.saying("Node " + name + " " + what), NodeLog.end(process.log()));
    }
}
