package dev.minos.scenario.internal.record.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class BaselineMeterTest {
    private static final Service EVERYWHERE = new Service(Set.of("n1", "n2", "n3"), Set.of());
    private static final Workload WRITERS = new Workload(
            RegisterWorkload.KIND,
            1,
            Duration.ofSeconds(1),
            List.of(new ClientGroup(1, 1, Map.of(OperationKind.of("write"), 1))));

    @Test
    void itRecordsWhoServesEachRequestAndHowTheOthersRefuse() {
        Baseline baseline = measure(
                null,
                (node, request) -> node.equals("n2") || "stale".equals(request.mode())
                        ? Reply.ok(null, -1, node)
                        : Reply.fail("HTTP 409: ask n2", node));

        Service atLeader = new Service(Set.of("n2"), Set.of("HTTP 409: ask #"));
        assertEquals(
                Map.of(
                        "write", atLeader,
                        "consistent read", atLeader,
                        "default read", atLeader,
                        "stale read", EVERYWHERE),
                baseline.services());
        assertNotNull(baseline.capacity());
    }

    @Test
    void theRefusalsBeforeTheFirstElectionAreNotRecorded() {
        AtomicInteger requests = new AtomicInteger();
        Capacity known = new Capacity(Duration.ofMillis(1), 1000);
        Baseline baseline = measure(
                known,
                (node, request) ->
                        requests.incrementAndGet() <= 6 ? Reply.fail("HTTP 503", node) : Reply.ok(null, -1, node));

        assertEquals(EVERYWHERE, baseline.services().get("write"));
        assertSame(known, baseline.capacity());
    }

    @Test
    void aClientThatKnowsOnlyItsOwnRequestsIsNotMeasured() {
        assertEquals(Baseline.NONE, measure(null, (node, request) -> {
            throw new IllegalArgumentException("unknown request");
        }));
    }

    private static Baseline measure(@Nullable Capacity known, BiFunction<String, Request, Reply> replies) {
        try (BaselineMeter meter =
                new BaselineMeter(FakeSystem.replying(3, replies).declaring(Set.of()), WRITERS, () -> false)) {
            return meter.measure(known);
        }
    }
}
