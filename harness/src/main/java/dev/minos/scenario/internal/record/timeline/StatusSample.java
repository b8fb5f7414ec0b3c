package dev.minos.scenario.internal.record.timeline;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * One line of {@code status.jsonl}: what a node reported about itself. A store that lacks a number reports 0.
 *
 * @param role {@link NodeSpan#DOWN} if the node did not respond
 * @param term -1 if the node did not respond, as is {@code commit}
 * @param error why the node did not respond; null if it did
 */
public record StatusSample(
        String node,
        long nanos,
        String role,
        long term,
        @Nullable String leader,
        long commit,
        long applied,
        boolean ready,
        @Nullable String error) {

    static StatusSample of(JsonNode line) {
        boolean isDown = line.has("error");
        return new StatusSample(
                line.path("node").asText(),
                line.path("time").asLong(),
                isDown ? NodeSpan.DOWN : line.path("role").asText(NodeSpan.UNKNOWN),
                line.path("term").asLong(-1),
                line.path("leader").textValue(),
                line.path("commit").asLong(-1),
                line.path("applied").asLong(),
                line.path("ready").asBoolean(true),
                isDown ? line.path("error").asText() : null);
    }

    public boolean leads() {
        return role.equals(NodeSpan.LEADER);
    }
}
