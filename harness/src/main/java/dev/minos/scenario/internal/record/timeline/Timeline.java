package dev.minos.scenario.internal.record.timeline;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the testbed recorded about a run's cluster, on the run's clock.
 *
 * @param faults every fault in the log, including those that were skipped
 * @param tracks the roles that each node reported, which are derived from {@code statuses}
 * @param crashes the exits that no fault had requested or excused
 * @param fsyncs the times of all fsyncs of each node that had a simulated disk
 */
public record Timeline(
        List<FaultSpan> faults,
        List<StatusSample> statuses,
        List<NodeTrack> tracks,
        RunEvents events,
        List<Crash> crashes,
        Map<String, List<Long>> fsyncs) {
    /** The timeline of a history that no run recorded. */
    public static final Timeline NONE =
            new Timeline(List.of(), List.of(), List.of(), RunEvents.NONE, List.of(), Map.of());

    public record Crash(String node, long nanos, int exitCode) {}

    /** Reads the rest of the timeline that has these faults. An absent file counts as empty. */
    public static Timeline read(RunDirectory run, List<String> nodes, List<FaultSpan> faults) throws IOException {
        List<StatusSample> statuses = new ArrayList<>();
        RunFiles.lines(run.status(), line -> statuses.add(StatusSample.of(line)));
        List<Crash> crashes = new ArrayList<>();
        RunFiles.lines(run.processes(), line -> {
            if (line.path("verdict").asText().equals("crash")) {
                crashes.add(new Crash(
                        line.path("node").asText(),
                        line.path("time").asLong(),
                        line.path("code").asInt()));
            }
        });
        Map<String, List<Long>> fsyncs = new HashMap<>();
        RunFiles.forEachField(
                RunFiles.object(run.fsyncs()),
                (node, times) -> fsyncs.put(
                        node, RunFiles.values(times).map(JsonNode::asLong).toList()));
        return new Timeline(
                faults, statuses, NodeTrack.of(nodes, statuses), RunEvents.read(run.path(), faults), crashes, fsyncs);
    }

    public List<String> nodes() {
        return tracks.stream().map(NodeTrack::node).toList();
    }

    /** Returns the faults that may have been active at this moment. */
    public List<FaultSpan> activeAt(long nanos) {
        return faults.stream().filter(fault -> fault.covers(nanos)).toList();
    }

    public Topology topologyAt(long nanos) {
        return Topology.of(nodes(), activeAt(nanos));
    }

    /** Returns what the faults leave that were certainly active from the first moment to the second. */
    public Topology topologyDuring(long fromNanos, long toNanos) {
        return Topology.of(
                nodes(),
                faults.stream()
                        .filter(fault -> fault.certain().covers(fromNanos)
                                && fault.certain().covers(toNanos))
                        .toList());
    }

    /** Returns the nodes that had an fsync between two moments; null unless the fsyncs of all nodes were recorded. */
    public @Nullable List<String> syncedDuring(long fromNanos, long toNanos) {
        if (fsyncs.isEmpty() || !fsyncs.keySet().containsAll(nodes())) {
            return null;
        }
        return nodes().stream()
                .filter(node -> fsyncs.getOrDefault(node, List.of()).stream()
                        .anyMatch(nanos -> fromNanos <= nanos && nanos <= toNanos))
                .toList();
    }

    /** Returns the latest status of each node that had been sampled by this moment. */
    public Map<String, StatusSample> statusesAt(long nanos) {
        Map<String, StatusSample> latest = new TreeMap<>();
        statuses.stream()
                .filter(status -> status.nanos() <= nanos)
                .forEach(status -> latest.put(status.node(), status));
        return latest;
    }

    /** Returns the node whose latest status at this moment claimed leadership, in the highest term if several did. */
    public Optional<String> leaderAt(long nanos) {
        return statusesAt(nanos).values().stream()
                .filter(StatusSample::leads)
                .max(Comparator.comparingLong(StatusSample::term))
                .map(StatusSample::node);
    }
}
