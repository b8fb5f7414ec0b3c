package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.scenario.internal.shrink.FailureKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SymptomsTest {
    private static final FailureKind LOST = new FailureKind("lost-writes", "acknowledged writes are lost", null);
    private static final FailureKind ORDER = new FailureKind("consistent/order", "", "consistent");
    private static final FailureKind CRASH = new FailureKind("crash/a", "", null);
    private static final FailureKind EXIT = new FailureKind("exit/1", "", null);
    private static final FailureKind STALL = new FailureKind("stall", "", null);

    private final Symptoms seen = new Symptoms();

    @Test
    void lostWritesAndTheirStaleReadsAreOneFindingInEitherOrder() {
        seen.add(LOST, List.of(LOST, ORDER));
        assertNull(seen.unexplained(List.of(ORDER)));
        assertEquals(LOST.key(), seen.findingOf(List.of(ORDER)));

        Symptoms reversed = new Symptoms();
        reversed.add(ORDER, List.of(ORDER));
        assertNull(reversed.unexplained(List.of(LOST, ORDER, STALL)));
        assertEquals(ORDER.key(), reversed.findingOf(List.of(LOST, ORDER)));
    }

    @Test
    void aKnownCrashOrStallDoesNotHideWrongData() {
        seen.add(CRASH, List.of(CRASH));
        seen.add(STALL, List.of(STALL));

        assertEquals(ORDER, seen.unexplained(List.of(ORDER, CRASH)));
        assertEquals(LOST, seen.unexplained(List.of(LOST, STALL)));
    }

    @Test
    void aKnownFindingDoesNotHideANewCrash() {
        seen.add(ORDER, List.of(ORDER, CRASH));

        assertNull(seen.unexplained(List.of(CRASH)));
        assertEquals(EXIT, seen.unexplained(List.of(ORDER, EXIT)));
        assertEquals(EXIT, seen.unexplained(List.of(CRASH, EXIT)));
    }
}
