package dev.minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Window;
import dev.minos.scenario.internal.record.Recovery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RecoveryTextTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<Window> LAST_UNRECOVERED =
            List.of(window("pause n1", 0, 2, Map.of("write", SECOND)), window("pause n2", 6, 8, Map.of()));

    @Test
    void aRunThatEndsSoonAfterAFaultDoesNotBlameTheStore() {
        assertEquals(
                "longest write outage 1.0 s; slowest recovery 1.0 s (after 'pause n1');"
                        + " the run ended too soon to measure recovery from 'pause n2'",
                RecoveryText.of(LAST_UNRECOVERED, 9 * SECOND));
    }

    @Test
    void aStoreThatHadTimeIsSaidNotToHaveRecovered() {
        assertEquals(
                "longest write outage 1.0 s; no sustained service in the 5.0 s after 'pause n2'",
                RecoveryText.of(LAST_UNRECOVERED, 13 * SECOND));
    }

    @Test
    void theTimeUnderAnotherFaultIsNoTimeToRecover() {
        List<Window> windows = List.of(window("kill n1", 0, 2, Map.of()), window("kill n2", 1, 8, Map.of()));

        assertEquals(
                "longest write outage 1.0 s; the run ended too soon to measure recovery from 'kill n2'",
                RecoveryText.of(windows, 9 * SECOND));
    }

    @Test
    void theNextFaultEndsTheMeasurement() {
        List<Window> windows =
                List.of(window("pause n1", 0, 2, Map.of()), window("kill n1", 2, 8, Map.of("write", SECOND)));

        assertEquals(
                "longest write outage 1.0 s; slowest recovery 1.0 s (after 'pause n1' and 'kill n1');"
                        + " the next fault came too soon to measure recovery from 'pause n1'",
                RecoveryText.of(windows, 20 * SECOND));
    }

    @Test
    void aRecoveryIsSharedOnlyWithFaultsThatWereNotOver() {
        List<Window> windows = List.of(
                window("pause n2", 0, 1, Map.of()),
                window("pause n1", 2, 3, Map.of("write", SECOND)),
                window("kill n2", 7, 8, Map.of()),
                window("pause n3", 9, 10, Map.of("write", 2 * SECOND)));

        String text = RecoveryText.of(windows, 20 * SECOND);

        assertEquals("slowest recovery 2.0 s (after 'kill n2' and 'pause n3')", text.split("; ", -1)[1]);
    }

    private static Window window(String fault, int from, int to, Map<String, Long> recovered) {
        return new Window(
                from,
                fault,
                false,
                from * SECOND,
                to * SECOND,
                Map.of("write", new Window.Counts(1, 1, 0, 0)),
                Window.Left.A_MAJORITY,
                new Recovery(SECOND, recovered),
                Set.of());
    }
}
