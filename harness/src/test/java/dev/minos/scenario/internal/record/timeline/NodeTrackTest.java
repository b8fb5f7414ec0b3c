package dev.minos.scenario.internal.record.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeTrackTest {
    private static StatusSample sample(long time, long commit) {
        return new StatusSample("n1", time, NodeSpan.UNKNOWN, 0, null, commit, 0, true, null);
    }

    private static List<NodeTrack.Commit> commits(StatusSample... samples) {
        return NodeTrack.of(List.of("n1"), List.of(samples)).get(0).commits();
    }

    private static StatusSample role(long time, String role, long term) {
        return new StatusSample("n1", time, role, term, null, 0, 0, true, null);
    }

    @Test
    void aRoleIsStatedOnlyBetweenSamplesThatAgree() {
        NodeTrack track = NodeTrack.of(
                        List.of("n1"),
                        List.of(
                                role(10, "follower", 7),
                                role(20, "follower", 7),
                                role(30, "leader", 8),
                                role(40, "leader", 8)))
                .get(0);
        String both = "a follower in term 7 or the leader in term 8";
        assertEquals("a follower in term 7", track.during(12, 18));
        assertEquals(both, track.during(22, 23));
        assertEquals(both, track.during(18, 22));
        assertEquals(both, track.during(28, 35));
        assertEquals("the leader in term 8", track.during(31, 39));
        assertEquals("", track.during(5, 12));
        assertEquals("", track.during(35, 45));
    }

    @Test
    void aStoreThatReportsNoCommitIndexHasNoSeries() {
        assertEquals(List.of(), commits(sample(1, 0), sample(2, 0)));
    }

    @Test
    void anIndexThatRisesKeepsItsStartAtZero() {
        assertEquals(
                List.of(new NodeTrack.Commit(1, 0), new NodeTrack.Commit(2, 7)), commits(sample(1, 0), sample(2, 7)));
    }
}
