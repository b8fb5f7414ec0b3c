package dev.minos.kv.metrics;

import dev.minos.kv.raft.NodeStatus;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToLongFunction;

/** The gauges of one scrape. All come from the same status of each group, so that they agree with each other. */
public record RaftGauges(List<NodeStatus> groups) {
    private static final List<String> ROLES = List.of("leader", "follower", "candidate", "listener", "closed");

    /** @param groups in the order of their numbers; with several, each sample has the label {@code group} */
    public static List<GaugeSnapshot> of(List<NodeStatus> groups) {
        return new RaftGauges(groups).all();
    }

    /** A gauge without labels. */
    public static GaugeSnapshot single(String name, String help, long value) {
        return named(name, help).dataPoint(point(Labels.EMPTY, (double) value)).build();
    }

    /** A gauge with one value for each group. */
    public static GaugeSnapshot perGroup(String name, String help, List<Long> values) {
        GaugeSnapshot.Builder gauge = named(name, help);
        for (int i = 0; i < values.size(); i++) {
            gauge.dataPoint(point(labels(i, values.size()), values.get(i).doubleValue()));
        }
        return gauge.build();
    }

    /** A counter of seconds with one value for each group. */
    public static CounterSnapshot secondsPerGroup(String name, String help, List<Long> nanos) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        for (int i = 0; i < nanos.size(); i++) {
            counter.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(labels(i, nanos.size()))
                    .value(nanos.get(i) / 1e9)
                    .build());
        }
        return counter.build();
    }

    private List<GaugeSnapshot> all() {
        return List.of(
                gauge(
                        "minos_leader",
                        "1 if this node is the leader.",
                        s -> s.role().equals("leader") ? 1 : 0),
                gauge("minos_ready", "1 if this node can serve requests.", s -> s.ready() ? 1 : 0),
                gauge("minos_term", "Current Raft term.", NodeStatus::term),
                gauge("minos_commit_index", "Last log index known to be committed.", NodeStatus::commit),
                gauge("minos_applied_index", "Last log index applied.", NodeStatus::applied),
                gauge("minos_last_log_index", "Last index in the log.", NodeStatus::last),
                gauge(
                        "minos_commit_lag",
                        "Log entries not known to be committed.",
                        s -> Math.max(0, s.last() - s.commit())),
                gauge(
                        "minos_apply_lag",
                        "Log entries committed but not applied.",
                        s -> Math.max(0, s.commit() - s.applied())),
                gauge(
                        "minos_members",
                        "Number of members in the group.",
                        s -> s.members().size()),
                roles(),
                followers(
                        "minos_follower_lag",
                        "Log entries not known to be on the follower's disk (leader only).",
                        (s, follower) -> (double) s.lag(follower)),
                followers(
                        "minos_follower_silent_seconds",
                        "Seconds since the follower's last response (leader only).",
                        (s, follower) -> follower.silentMillis() / 1000.0));
    }

    private GaugeSnapshot gauge(String name, String help, ToLongFunction<NodeStatus> value) {
        return perGroup(name, help, groups.stream().map(value::applyAsLong).toList());
    }

    private GaugeSnapshot roles() {
        GaugeSnapshot.Builder gauge = named("minos_role", "1 for the node's current Raft role.");
        for (int i = 0; i < groups.size(); i++) {
            for (String role : ROLES) {
                gauge.dataPoint(point(
                        labels(i, groups.size()).add("role", role),
                        groups.get(i).role().equals(role) ? 1 : 0));
            }
        }
        return gauge.build();
    }

    private GaugeSnapshot followers(
            String name, String help, ToDoubleBiFunction<NodeStatus, NodeStatus.Follower> value) {
        GaugeSnapshot.Builder gauge = named(name, help);
        for (int i = 0; i < groups.size(); i++) {
            NodeStatus status = groups.get(i);
            for (NodeStatus.Follower follower : status.followers()) {
                gauge.dataPoint(point(
                        labels(i, groups.size()).add("follower", follower.id()),
                        value.applyAsDouble(status, follower)));
            }
        }
        return gauge.build();
    }

    private static Labels labels(int group, int groups) {
        return groups == 1 ? Labels.EMPTY : Labels.of("group", String.valueOf(group));
    }

    private static GaugeSnapshot.Builder named(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    private static GaugeDataPointSnapshot point(Labels labels, double value) {
        return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
    }
}
