package dev.minos.scenario.internal.execute.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.FakeSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RateLimiterTest {
    @Test
    void aClientBacksOffFromANodeThatIsDown() {
        List<Long> nanos = new ArrayList<>();
        RunState state = new RunState();
        new RateLimiter(state, 0)
                .keep(
                        () -> {
                            nanos.add(System.nanoTime());
                            if (nanos.size() == 12) {
                                state.stopClients();
                            }
                            return Reply.fail("connection refused", null);
                        },
                        () -> true);

        assertTrue(nanos.get(11) - nanos.get(8) >= Duration.ofMillis(2 * 160).toNanos());
    }

    @Test
    void onlyEpisodesBackOffAndEachWriteOrFaultEndsThat(@TempDir Path directory) throws IOException {
        AtomicLong seconds = new AtomicLong(10);
        LongSupplier clock = () -> Duration.ofSeconds(seconds.get()).toNanos();
        Reply ok = Reply.ok(null, -1, null);
        Workload workload = new Workload(
                RegisterWorkload.KIND,
                1,
                Duration.ofSeconds(1),
                List.of(new ClientGroup(1, 0, Map.of(new OperationKind("read", "stale"), 1))));
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock)) {
            ClientContext context = new RunContext(
                    workload,
                    FakeSystem.replying(3, (node, request) -> ok),
                    recorder,
                    new RunState(),
                    Set.of(),
                    Duration.ZERO,
                    0,
                    new OtherReads(null, clock));
            context.disturb();
            seconds.addAndGet(4);
            assertFalse(context.backsOffFrom("n1"));

            context.follow(new RunPolicy(true, true, false, false), "n3"::equals, Baseline.NONE);
            for (Runnable end : List.<Runnable>of(
                    context::disturb, () -> context.responded("n2", new Request.Write("k0", "v"), ok))) {
                seconds.addAndGet(4);
                assertTrue(context.backsOffFrom("n1"));
                end.run();
                assertFalse(context.backsOffFrom("n1"));
                assertTrue(context.backsOffFrom("n3"));
            }
        }
    }

    @Test
    void aClientTriesAgainAsSoonAsItSeesANewProcess() {
        StringBuilder events = new StringBuilder();
        RunState state = new RunState();
        new RateLimiter(state, 0)
                .keep(
                        () -> {
                            if (events.append('r').indexOf("u") >= 0) {
                                state.stopClients();
                            }
                            return Reply.fail("connection refused", null);
                        },
                        () -> events.append(events.length() < 22 ? 'd' : 'u').indexOf("u") < 0);

        assertEquals("rd".repeat(10) + "dduru", events.toString(), "r is a request; d and u are looks at the node");
    }
}
