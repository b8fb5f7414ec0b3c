package dev.minos.scenario.internal.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeTrackTest {
    private static JsonNode sample(long time, long commit) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("time", time)
                .put("node", "n1")
                .put("commit", commit);
    }

    private static List<NodeTrack.Commit> commits(JsonNode... samples) {
        return NodeTrack.of(List.of("n1"), List.of(samples)).get(0).commits();
    }

    private static JsonNode role(long time, String role, long term) {
        return ((ObjectNode) sample(time, 0)).put("role", role).put("term", term);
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
        String both = "Around that time, n1 was a follower in term 7, then the leader in term 8.";
        assertEquals("n1 was a follower in term 7.", track.during(12, 18));
        assertEquals(both, track.during(22, 23));
        assertEquals(both, track.during(18, 22));
        assertEquals(both, track.during(28, 35));
        assertEquals("n1 was the leader in term 8.", track.during(31, 39));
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
