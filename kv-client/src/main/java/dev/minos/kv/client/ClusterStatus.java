package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of itself and its cluster. With several Raft groups, role, leader, term and indexes are group 0's.
 *
 * @param id the node that responded
 * @param role leader, follower, candidate, listener or closed
 * @param ready whether it can serve requests
 * @param version its build; null for a build that does not report it
 * @param cluster the cluster's identity; null until every member supports format 2
 * @param joins the joins in progress in the groups that this node leads
 */
public record ClusterStatus(
        String id,
        String role,
        @Nullable String leader,
        long term,
        long applied,
        boolean ready,
        @Nullable String version,
        @Nullable String cluster,
        List<Member> members,
        List<Join> joins) {
    public ClusterStatus {
        members = List.copyOf(members);
        joins = List.copyOf(joins);
    }

    /**
     * A member, with addresses as HOST:PORT.
     *
     * @param role voter or listener
     */
    public record Member(
            String id, String role, String raft, @Nullable String http) {}

    /**
     * A node that is being added.
     *
     * @param phase contacting, catching_up, committing or aborting
     */
    public record Join(String id, String raft, int group, String phase) {}

    static ClusterStatus of(Map<?, ?> status) {
        return new ClusterStatus(
                text(status, "id"),
                text(status, "role"),
                optional(status, "leader"),
                ClientJson.number(status, "term"),
                ClientJson.number(status, "applied"),
                Boolean.TRUE.equals(status.get("ready")),
                optional(status, "version"),
                optional(status, "cluster"),
                ClientJson.objects(status, "members").stream()
                        .map(one -> new Member(
                                text(one, "id"), text(one, "role"), text(one, "raft"), optional(one, "http")))
                        .toList(),
                ClientJson.objects(status, "joins").stream()
                        .map(one -> new Join(
                                text(one, "id"),
                                text(one, "raft"),
                                (int) ClientJson.number(one, "group"),
                                text(one, "phase")))
                        .toList());
    }

    private static String text(Map<?, ?> object, String name) {
        return object.get(name) instanceof String text ? text : "";
    }

    private static @Nullable String optional(Map<?, ?> object, String name) {
        return object.get(name) instanceof String text && !text.isEmpty() ? text : null;
    }
}
