package dev.minos.fault.internal.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Cluster;
import dev.minos.fault.Failpoint;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.RaftControl;
import dev.minos.fault.ShellCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules for nodes that die while they are told. What rules do is seen in the tests of the nodes that take them. */
class FailpointEffectIT {
    @TempDir
    Path directory = Path.of("");

    private final List<FaultLog.Entry> entries = new ArrayList<>();
    private ShellCluster nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = ShellCluster.start(directory, 2);
    }

    @AfterEach
    void end() throws IOException {
        nodes.close();
    }

    @Test
    void aNodeThatDiesWhileItIsToldIsLeftOut() throws IOException {
        try (Injection delayed = inject("delay appends all 20ms", List.of("n1"))) {
            assertTrue(delayed.isInstalled(), delayed.entry().toString());
            Map<String, String> facts = delayed.entry().evidence().facts();
            assertEquals("rule installed", facts.get("n2"));
            assertTrue(String.valueOf(facts.get("n1")).contains("has exited"), facts.toString());
        }
        assertEquals(FaultLog.Phase.HEALED, entries.get(1).phase(), entries.toString());
    }

    @Test
    void whereAllDieTheFaultIsSkippedWithTheReason() throws IOException {
        Injection delayed = inject("delay appends all 20ms", List.of("n1", "n2"));
        assertEquals(FaultLog.Phase.SKIPPED, delayed.outcome(), entries.toString());
        assertTrue(String.valueOf(delayed.entry().reason()).contains("is running"), entries.toString());
    }

    @Test
    void aNodeThatDoesNotListenYetIsAskedAgain() throws IOException {
        try (Injection delayed = inject("delay appends n1 20ms", List.of())) {
            assertTrue(delayed.isInstalled(), delayed.entry().toString());
        }
    }

    private Injection inject(String fault, List<String> dying) throws IOException {
        FaultLog log = FaultLog.unwritten(System::nanoTime);
        log.onEntry(entries::add);
        return new Injector(new Ruled(nodes, new Rules(nodes, dying)), log, 1).inject(Fault.parse(fault));
    }

    /** Takes rules for shells that have none; the first request is refused, and those who die do so then. */
    private static final class Rules implements RaftControl {
        private final Cluster cluster;
        private final List<String> dying;
        private final Map<String, String> rules = new ConcurrentHashMap<>();
        private boolean asked;

        Rules(Cluster cluster, List<String> dying) {
            this.cluster = cluster;
            this.dying = dying;
        }

        @Override
        public void put(String node, String name, Failpoint.Rule rule) throws IOException {
            if (dying.contains(node)) {
                cluster.process(node).kill();
                throw new IOException("connection refused");
            }
            if (!asked) {
                asked = true;
                throw new IOException("connection refused");
            }
            rules.put(node, name);
        }

        @Override
        public void delete(String node, String name) {
            rules.remove(node);
        }

        @Override
        public Map<String, Long> hits(String node) {
            String name = rules.get(node);
            return name == null ? Map.of() : Map.of(name, 1L);
        }

        @Override
        public @Nullable String failpointsObstacle() {
            return null;
        }

        @Override
        public void transfer(String to) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void remove(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void joinAtNextStart(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> members() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Snapshot snapshot(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Snapshot purge(String node) {
            throw new UnsupportedOperationException();
        }
    }

    private record Ruled(Cluster of, RaftControl raft) implements Cluster {
        @Override
        public List<String> nodes() {
            return of.nodes();
        }

        @Override
        public String leader() {
            return Objects.requireNonNull(of.nodes().get(0));
        }

        @Override
        public NodeProcess process(String node) {
            return of.process(node);
        }

        @Override
        public Network network() {
            return of.network();
        }

        @Override
        public Path directory(String node) {
            return of.directory(node);
        }
    }
}
