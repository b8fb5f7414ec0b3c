package dev.minos.scenario.internal.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.NodeProcess;
import dev.minos.history.Recorder;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.Clients;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.verdict.LivenessViolation;
import dev.minos.system.Capability;
import dev.minos.system.InProcessSystem;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Logs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that has failed does not wait again, and reports only checks that had their time. */
final class FinalChecksTest {
    private static final Workload WORKLOAD = ScenarioFile.parse("s.yaml", """
            name: s
            description: No faults.
            workload:
              keys: 1
              clients:
                - {count: 1, rate: 1, mix: {write: 1, consistent-read: 1, stale-read: 1}}
            time: 1s
            expect: {consistent: linearizable, stale: any}
            """).workload();

    @TempDir
    private Path directory = Path.of("");

    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger staleReads = new AtomicInteger();
    private volatile boolean hasCrashed;
    private volatile boolean takesWrites;
    private volatile boolean hasOnlyLogs;
    private boolean wereComplete;

    /** Serves no read. */
    private final class Store extends InProcessSystem implements SystemClient {
        Store() {
            super("wedged", 1);
        }

        @Override
        public Set<Capability> capabilities() {
            return hasOnlyLogs ? Set.of(Logs.CAPABILITY, Logs.ONLY) : super.capabilities();
        }

        @Override
        public boolean isReady() {
            polls.incrementAndGet();
            return !hasCrashed;
        }

        @Override
        public List<NodeProcess.Exit> crashes() {
            return hasCrashed ? List.of(new NodeProcess.Exit("n1", 1, 70, false)) : List.of();
        }

        @Override
        public SystemClient client(String node, Duration timeout) {
            return this;
        }

        @Override
        public Reply execute(Request request) {
            if (hasOnlyLogs && request instanceof Request.Write && request.key().startsWith("final-")) {
                return Reply.unsupported(request);
            }
            staleReads.addAndGet("stale".equals(request.mode()) ? 1 : 0);
            return takesWrites && request.changes() ? Reply.ok(null, -1, null) : Reply.fail("wedged", null);
        }

        @Override
        public void close() {}
    }

    @Test
    void aCrashedNodeIsNotAwaited() throws Exception {
        hasCrashed = true;
        assertEquals(List.of(), ask());
        assertEquals(1, polls.get());
        assertFalse(wereComplete);
    }

    @Test
    void afterRefusedWritesTheReadsAreMadeOnceAndNotReported() throws Exception {
        assertEquals(List.of("after all faults were healed, no node accepts a write of final-0: wedged"), ask());
        assertEquals(1, staleReads.get());
        assertTrue(wereComplete);
    }

    @Test
    void aStoreWithOnlyLogsMustAcceptASend() throws Exception {
        hasOnlyLogs = true;
        assertEquals(List.of("after all faults were healed, no node accepts a write of final-0: wedged"), ask());
    }

    @Test
    void afterRefusedReadsTheReplicasAreReadOnceAndNotReported() throws Exception {
        takesWrites = true;
        assertEquals(
                List.of("after all faults were healed, the consistent read of k0 at n1 still fails: wedged"), ask());
        assertEquals(1, staleReads.get());
    }

    private List<String> ask() throws Exception {
        Store store = new Store();
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), System::nanoTime)) {
            ClientContext shift =
                    new ClientContext(WORKLOAD, store, recorder, new RunState(), Set.of(), Duration.ofMillis(300));
            try (Clients clients = Clients.start(shift, new SplittableRandom(1))) {
                assertTrue(clients.stop(Duration.ofSeconds(30)));
                staleReads.set(0);
                FinalChecks checks = new FinalChecks(shift, new Supervisor(store, false), System::nanoTime);
                List<LivenessViolation> late = checks.ask(clients);
                wereComplete = checks.wereComplete();
                return late.stream().map(LivenessViolation::sentence).toList();
            }
        }
    }
}
