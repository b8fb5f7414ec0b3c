package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.execute.reach.KeyOutages;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testing.harness.FaultSpans;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write is owed every 15 s, and a lock may last 20 s. */
final class HeldLocksTest {
    private static final long TICK = Duration.ofSeconds(5).toNanos();
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Workload WORKLOAD =
            ScenarioFile.workload("test", "{kind: lock, keys: 2, ttl: 500ms, clients: [{count: 3, mix: {hold: 1}}]}");
    private static final Liveness.Rule RULE = rule(Duration.ofSeconds(10));

    private static Liveness.Rule rule(@Nullable Duration minTtl) {
        LockLease lease = LockLease.of(WORKLOAD.kind(), minTtl);
        return new Liveness.Rule(Set.of("write"), Duration.ofSeconds(15), true, Promises.DEFAULT, false, lease);
    }

    /** The workload's locks last 500 ms, and the store refuses all of them for so many times 5 s. */
    @ParameterizedTest
    @CsvSource({
        "     , 3, 0, 0",
        "     , 5, 0, 1",
        "     , 9, 1, 0",
        "PT0S , 5, 1, 0",
        "PT10S, 5, 0, 0",
        "PT30S, 9, 0, 0"
    })
    void onlyADeclaredMinimumExcusesLocksThatOutlastTheirTtl(
            @Nullable Duration minTtl, int freedAt, int failures, int doubts) {
        RunningTally tally = new RunningTally(NODES, TrafficKinds.of(WORKLOAD), rule(minTtl));
        tally.begin(0, new MachineLoad(() -> 0));
        for (int i = 0; i <= freedAt; i++) {
            Reply reply = i % freedAt == 0 ? Reply.ok(null, i, "n1") : Reply.fail(Reply.MISMATCH, "n1");
            tally.completed("write", reply, Math.max(0, i - 1) * TICK, i * TICK + 1);
        }

        assertEquals(failures, tally.stalls().with(Effect.STORE_FAILED).size());
        assertEquals(doubts, tally.stalls().with(Effect.UNTESTED).size());
    }

    /** A character is 5 s of one lock: Acquired, Released, indeterminate (?), refused (-) or an error (x). */
    @ParameterizedTest
    @CsvSource({
        "sessions outlast the bound,   ?----A,      A----A,      , none",
        "locks never expire,           ?---------,  A---------,  , stall",
        "locks expire too late,        ?--------A,  A--------A,  , stall",
        "an election renews them,      ?--------A,  A--------A, 3, none",
        "they had expired before it,   ?--------A,  A--------A, 6, stall",
        "the run ends too early,       ?----,       A----,       , unknown",
        "a released lock is refused,   AR----A,     ?-----A,     , stall",
        "a lock was never taken,       -----A,      ?----A,      , stall",
        "only one lock gets responses, ?????A,      A----A,      , stall",
        "timeouts take them again,     ?---?---A,   ?---?---A,   , none",
        "timeouts never end,           ?-?-?-?-?-?-?-?-A, ?-?-?-?-?-?-?-?-A, , stall",
        "the refusals end,             ?-xxxxA,     A-xxxxA,     , stall"
    })
    void onlyRefusalsOfLocksThatMayBeHeldCountAsService(
            String name, String a, String b, @Nullable Integer faultAt, String expected) {
        HistoryBuilder history = History.builder();
        for (int i = 0; i < a.length(); i++) {
            add(history, 2 * i, "a", a.charAt(i));
            add(history, 2 * i + 1, "b", b.charAt(i));
        }
        List<FaultSpan> faults = faultAt == null
                ? List.of()
                : List.of(FaultSpans.active(
                        1, "pause n1", faultAt * TICK, (faultAt + 1) * TICK, List.of(), List.of("n1")));
        long end = a.length() * TICK;
        Liveness liveness = new Liveness(NODES, RULE);

        assertEquals(
                expected.equals("stall"),
                !liveness.stalls(history.build(), WORKLOAD.kind(), faults, 0, end)
                        .isEmpty(),
                name);
        assertEquals(
                expected.equals("unknown"), liveness.undecided(faults, 0, end).has(Effect.UNTESTED), name);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "9, 1"})
    void anEndlessRunAllowsForTheSameLease(int freedAt, int stalls) {
        RunningTally tally = new RunningTally(NODES, TrafficKinds.of(WORKLOAD), RULE);
        tally.begin(0, new MachineLoad(() -> 0));
        for (int i = 0; i <= freedAt; i++) {
            Reply reply = i % freedAt == 0 ? Reply.ok(null, i, "n1") : Reply.fail(Reply.MISMATCH, "n1");
            tally.completed("write", reply, Math.max(0, i - 1) * TICK, i * TICK + 1);
        }
        assertEquals(stalls, tally.stalls().sentences(Effect.STORE_FAILED).size());
    }

    @ParameterizedTest
    @CsvSource({"acquire, 0", "cas, 1"})
    void theRefusalOfAHeldLockEndsTheOutageOfItsKey(String f, int expected) {
        KeyOutages outages = new KeyOutages(new AtomicLong()::incrementAndGet, operation -> true);
        for (int i = 0; i < 20; i++) {
            outages.completed(new Invocation(f, "a", null, null), "n1", Reply.ok(null, i, "n1"));
            outages.completed(new Invocation(f, "b", null, null), "n1", Reply.info("timeout", "n1"));
            outages.completed(new Invocation(f, "b", null, null), "n1", Reply.fail(Reply.MISMATCH, "n1"));
        }
        assertEquals(expected, outages.all().size());
    }

    private static void add(HistoryBuilder history, int process, String lock, char event) {
        long nanos = process / 2 * TICK + 1;
        history.at(nanos)
                .invoke(process, event == 'R' ? "release" : "acquire", lock, event == 'R' ? 7L : List.of("owner"));
        history.at(nanos);
        switch (event) {
            case 'A', 'R' -> history.ok(process, 7L);
            case '?' -> history.info(process, "timeout");
            case '-' -> history.fail(process, Reply.MISMATCH);
            default -> history.fail(process, "no leader");
        }
    }
}
