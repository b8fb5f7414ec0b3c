package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.scenario.Cause;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.failure.FailureKind.Category;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SymptomsTest {
    private static final FailureKind LOST =
            new FailureKind(Category.LOST_WRITES, "lost-writes", "acknowledged writes are lost", null);
    private static final FailureKind ORDER = new FailureKind(Category.ANOMALY, "consistent/order", "", "consistent");
    private static final FailureKind CRASH = new FailureKind(Category.CRASH_LINE, "crash/a", "", null);
    private static final FailureKind EXIT = new FailureKind(Category.EXIT, "exit/1", "", null);
    private static final FailureKind STALL = new FailureKind(Category.STALL, "stall", "", null);

    private final Symptoms seen = new Symptoms();

    @Test
    void aShortElectionTimeoutExcusesOnlyALackOfProgress() {
        for (Category category : Category.values()) {
            FailureKind kind = new FailureKind(category, "key", "", null);
            assertEquals(
                    category == Category.STALL || category == Category.NO_RECOVERY ? List.of() : List.of(kind),
                    Symptoms.without(Symptoms.EXCUSED_IN_A_TRIAL, Cause.SYSTEM_FAILURE, List.of(kind, STALL)));
        }
    }

    @Test
    void anExcusedSymptomDoesNotHideAnotherCause() {
        assertEquals(List.of(STALL), Symptoms.without(Symptoms.EXCUSED_IN_A_TRIAL, Cause.ANOMALY, List.of(STALL)));
        assertEquals(
                List.of(LOST),
                Symptoms.without(Symptoms.EXCUSED_BY_A_SIGNAL, Cause.SYSTEM_FAILURE, List.of(LOST, EXIT)));
    }

    @Test
    void lostWritesAndTheirStaleReadsAreOneFindingInEitherOrder() {
        seen.add(LOST.key(), List.of(LOST.key(), ORDER.key()));
        assertNull(seen.unexplained(List.of(ORDER)));
        assertEquals(LOST.key(), seen.findingOf(List.of(ORDER)));

        Symptoms reversed = new Symptoms();
        reversed.add(ORDER.key(), List.of(ORDER.key()));
        assertNull(reversed.unexplained(List.of(LOST, ORDER, STALL)));
        assertEquals(ORDER.key(), reversed.findingOf(List.of(LOST, ORDER)));
    }

    @Test
    void aKnownCrashOrStallDoesNotHideWrongData() {
        seen.add(CRASH.key(), List.of(CRASH.key()));
        seen.add(STALL.key(), List.of(STALL.key()));

        assertEquals(ORDER, seen.unexplained(List.of(ORDER, CRASH)));
        assertEquals(LOST, seen.unexplained(List.of(LOST, STALL)));
    }

    @Test
    void aKnownFindingDoesNotHideANewCrash() {
        seen.add(ORDER.key(), List.of(ORDER.key(), CRASH.key()));

        assertNull(seen.unexplained(List.of(CRASH)));
        assertEquals(EXIT, seen.unexplained(List.of(ORDER, EXIT)));
        assertEquals(EXIT, seen.unexplained(List.of(CRASH, EXIT)));
    }
}
