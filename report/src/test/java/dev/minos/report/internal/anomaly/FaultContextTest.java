package dev.minos.report.internal.anomaly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Counterexample.Role;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.Violation;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.testing.harness.FaultSpans;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** In every case, n1 acknowledges a write at 10 s, and n2 serves a read that misses it at 20 s. */
final class FaultContextTest {
    private static final long SECOND = 1_000_000_000;
    private static final Operation WRITE = operation(0, Operation.WRITE, "n1", 10);
    private static final Operation READ = operation(2, Operation.READ, "n2", 20);

    @Test
    void aFaultOfTheNodeIsNamedRatherThanALaterOneElsewhere() {
        for (int healed : new int[] {18, 25}) {
            String cause = cause(onNode("pause n2", 9, 12), onNode("pause n1", 13, 14), onNode("pause n3", 15, healed));
            assertTrue(cause.contains("8.0 s after “pause n2” was healed"), cause);
            assertFalse(cause.contains("pause n1") || cause.contains("pause n3"), cause);
        }
    }

    @Test
    void faultsThatTouchedNeitherTheNodeNorTheWriteAreLeftOut() {
        FaultSpan elsewhere = fault("slow n3 50ms", 5, 25, List.of("n3>n1", "n1>n3", "n3>n2", "n2>n3"), List.of());
        assertEquals(
                "The read was served by n2. The newer write had been acknowledged by n1.",
                cause(onNode("kill n1", 1, 2), elsewhere, onNode("kill n2", 21, 22)));
    }

    @Test
    void aFaultOfTheWritersNodeIsNamedWithTheWrite() {
        String cause = cause(onNode("kill n1", 11, 13), onNode("pause n3", 15, 18));
        assertTrue(cause.contains("acknowledged by n1, 1.0 s before “kill n1” took effect"), cause);
        assertFalse(cause.contains("pause n3"), cause);
    }

    @Test
    void aFaultOfTheLinkBetweenTheTwoIsNamed() {
        String cause = cause(fault("cut n1>n2", 5, 25, List.of("n1>n2"), List.of()), onNode("pause n3", 15, 25));
        assertTrue(cause.contains("served by n2, 15.0 s after “cut n1>n2” took effect"), cause);
    }

    @Test
    void faultsThatCouldEquallyExplainTheReadAreAllNamed() {
        for (String rival : List.of("unsync-drop n3", "pause n3")) {
            String cause = cause(onNode("pause n2", 11, 12), onNode(rival, 13, 14));
            assertTrue(cause.contains("“pause n2” and “" + rival + "”"), cause);
            assertFalse(cause.contains("healed"), cause);
        }
        String cause = cause(onNode("pause n1", 9, 12), onNode("kill n3", 13, 14));
        assertTrue(cause.contains("“pause n1” and “kill n3”"), cause);
    }

    private static String cause(FaultSpan... faults) {
        Map<Integer, Violation.Part> roles = Map.of(
                WRITE.index(), new Violation.Part(Role.NEWER_STATE, ""),
                READ.index(), new Violation.Part(Role.STALE_OBSERVATION, ""));
        Violation violation = new Violation("", "", List.copyOf(roles.keySet()), roles, List.of());
        return new FaultContext(List.of(faults), List.of()).of(READ, List.of(WRITE, READ), violation);
    }

    private static FaultSpan onNode(String line, int from, int to) {
        return fault(line, from, to, List.of(), List.of(line.substring(line.indexOf(' ') + 1)));
    }

    private static FaultSpan fault(String line, int from, int to, List<String> links, List<String> nodes) {
        return FaultSpans.active(from, line, from * SECOND, to * SECOND, links, nodes);
    }

    private static Operation operation(int index, String f, String node, int second) {
        long nanos = second * SECOND;
        return new Operation(
                index,
                index,
                f,
                "k",
                "v",
                null,
                null,
                Outcome.OK,
                null,
                node,
                -1,
                null,
                false,
                false,
                null,
                index,
                index + 1,
                nanos - 1,
                nanos);
    }
}
