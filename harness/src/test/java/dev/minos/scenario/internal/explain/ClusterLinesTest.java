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
    void aStoryHasTheFaultsAroundItsSymptomAndNoLeaderTwice() {
        StatusSample silent = new StatusSample("n1", 25, "down", -1, null, -1, 0, true, "timeout");
        List<StatusSample> statuses = List.of(leads(10), silent, leads(28), leads(35));
        Timeline timeline = new Timeline(
                List.of(fault(1, "kill n2", 1, 3), fault(2, "pause n1", 20, 30), fault(3, "kill n3", 60, 70)),
                statuses,
                NodeTrack.of(List.of("n1", "n2", "n3"), statuses),
                RunEvents.NONE,
                List.of(new Timeline.Crash("n1", 40, 1)),
                Map.of());
        Symptom symptom = new Symptom("", "", 5, List.of(new Story.Line(50, "the symptom")), List.of());

        assertEquals(List.of(10L, 20L, 30L, 40L), times(new ClusterLines(timeline, symptom).events(7)));
        assertEquals(List.of(20L, 40L), times(new ClusterLines(timeline, symptom).events(2)));
    }

    private static List<Long> times(List<ClusterLines.Event> events) {
        return events.stream().map(event -> event.line().nanos()).sorted().toList();
    }

    private static FaultSpan fault(int id, String line, long from, long to) {
        return FaultSpan.of(id, line, new Interval(from, to), List.of(), List.of(line.substring(line.length() - 2)));
    }

    private static StatusSample leads(long nanos) {
        return new StatusSample("n1", nanos, "leader", 1, "n1", 7, 7, true, null);
    }
}
