package dev.minos.scenario.internal.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClusterLinesTest {
    @Test
    void aNodeThatIsPausedOrHasExitedDoesNotLead() {
        StatusSample silent = new StatusSample("n1", 25, "down", -1, null, -1, 0, true, "timeout");
        List<StatusSample> statuses = List.of(leads(10), silent, leads(28), leads(35));
        ClusterLines lines = new ClusterLines(new Timeline(
                List.of(FaultSpan.of(1, "pause n1", new Interval(20, 30), List.of(), List.of("n1"))),
                statuses,
                NodeTrack.of(List.of("n1", "n2", "n3"), statuses),
                RunEvents.NONE,
                List.of(new Timeline.Crash("n1", 40, 1)),
                Map.of()));

        assertEquals(
                List.of(
                        "10 n1 leads in term 1",
                        "20 pause n1",
                        "30 end of pause n1",
                        "35 n1 leads in term 1",
                        "40 n1 exits with code 1"),
                lines.events(null).stream()
                        .map(line -> line.nanos() + " " + line.text())
                        .toList());
        assertEquals("active: pause n1", lines.state(22));
        assertEquals("n1 leads in term 1; no fault is active", lines.state(39));
        assertEquals("no fault is active", lines.state(41));
    }

    private static StatusSample leads(long nanos) {
        return new StatusSample("n1", nanos, "leader", 1, "n1", 7, 7, true, null);
    }
}
