package dev.minos.scenario.internal.execute.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Promises;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RunStateTest {
    private static final List<String> WRONG = List.of("node n1 crashed with exit code 137");

    @Test
    void nodesThatEndWithTheTestbedAreNotAccused() throws InterruptedException {
        RunState state = new RunState();
        state.interrupt();
        assertEquals(List.of(), state.unlessInterrupted(WRONG));
    }

    /** What is asked of the store afterwards says nothing of how it served its clients. */
    @Test
    void theTallyEndsWithTheClients() {
        RunState state = new RunState();
        Set<String> writes = Set.of(Workload.WRITE);
        RunningTally tally = new RunningTally(
                List.of("n1"),
                new TrafficKinds(writes, Set.of()),
                new Liveness.Rule(writes, Duration.ofSeconds(15), true, Promises.DEFAULT));
        tally.begin(0, new MachineLoad(() -> 0));
        state.tellOf(tally, () -> Duration.ofSeconds(60).toNanos());
        state.stopClients();
        state.completed(Workload.WRITE, Reply.ok(null, 1, "n1"), 1);
        assertEquals(List.of(), tally.stalls().sentences(Effect.STORE_FAILED));
        assertTrue(tally.text().startsWith("0 operations"), tally::text);
    }

    @Test
    void nodesThatEndByThemselvesAre() throws InterruptedException {
        assertEquals(WRONG, new RunState().unlessInterrupted(WRONG));
    }
}
