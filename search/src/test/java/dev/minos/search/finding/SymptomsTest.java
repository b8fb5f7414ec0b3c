package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Cause;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.FailureKind.Category;
import dev.minos.search.strategy.TimeoutTrial;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SymptomsTest {
    private static final FailureKind LOST =
            new FailureKind(Category.LOST_WRITES, "lost-writes", "acknowledged writes are lost", null);
    private static final FailureKind ORDER =
            new FailureKind(Category.ANOMALY, "consistent/order/other", "", "consistent");
    private static final FailureKind CRASH = new FailureKind(Category.CRASH_LINE, "crash/a", "", null);
    private static final FailureKind EXIT = new FailureKind(Category.EXIT, "exit/1", "", null);
    private static final FailureKind STALL = new FailureKind(Category.STALL, "stall", "", null);

    @Test
    void aShortElectionTimeoutExcusesOnlyALackOfProgress() {
        for (Category category : Category.values()) {
            FailureKind kind = new FailureKind(category, "key", "", null);
            assertEquals(
                    category == Category.STALL || category == Category.NO_RECOVERY ? List.of() : List.of(kind),
                    Symptoms.without(TimeoutTrial.HANDLING.excused(), Cause.SYSTEM_FAILURE, List.of(kind, STALL)));
        }
    }

    @Test
    void anExcusedSymptomDoesNotHideAnotherCause() {
        assertEquals(List.of(STALL), Symptoms.without(TimeoutTrial.HANDLING.excused(), Cause.ANOMALY, List.of(STALL)));
        assertEquals(
                List.of(LOST),
                Symptoms.without(Symptoms.EXCUSED_BY_A_SIGNAL, Cause.SYSTEM_FAILURE, List.of(LOST, EXIT)));
    }

    @Test
    void neitherAStaleReadNorACrashIsPartOfALoss() {
        FailureKind stale = new FailureKind(Category.ANOMALY, "m/order/stale-read", "", "m");
        List<FailureKind> all = List.of(LOST, ORDER, stale, CRASH, STALL);
        assertEquals(List.of(LOST, stale, CRASH, STALL), Symptoms.independent(all));
        assertEquals(List.of(LOST, ORDER), Symptoms.accompanying(LOST, all).toList());
        assertEquals(List.of(stale), Symptoms.accompanying(stale, all).toList());
    }
}
