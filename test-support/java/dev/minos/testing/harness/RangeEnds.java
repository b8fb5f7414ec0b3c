package dev.minos.testing.harness;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The least and the greatest values of a workload's keys, by names such as {@code keys most}. */
public final class RangeEnds {
    /** These keys and operations have no range, or an end that is not applied, for the given reasons. */
    private static final Map<String, String> EXEMPT = Map.of(
            "kind", "Every workload is searched.",
            "clients", "The keys of a group are listed one by one.",
            "mix", "The operations are listed one by one.",
            "write|add|hold|send|retried-write", "The main write gets the share that the other operations leave.",
            "held-write", "Without its clients, no write would be repeated across a fault.",
            "watch", "The workload would check nothing without watchers.",
            "exclusion|max-silence", "It demands more than a store promises.",
            "timeout most", "It follows the failover time, since a client that waits longer looks like a stall.");

    private RangeEnds() {}

    /** The ends that a search must apply, in a set that the caller may change. */
    public static Set<String> all(WorkloadKind kind) {
        Set<String> ends = new TreeSet<>();
        Stream.of(WorkloadKinds.COMMON_KEYS, WorkloadReader.GROUP_KEYS, kind.settingKeys(), kind.operations())
                .forEach(keys -> keys.forEach(key -> ends.addAll(List.of(key + " least", key + " most"))));
        ends.removeIf(end -> EXEMPT.keySet().stream().anyMatch(keys -> end.matches("(" + keys + ")( .*)?")));
        return ends;
    }

    /** The ends that this episode applies. */
    public static Set<String> ends(Scenario episode) {
        Set<String> ends = new TreeSet<>();
        for (Range range : WorkloadReader.ranges(episode.workload().kind()).values()) {
            long value = value(episode.workload(), range.key());
            // A cluster keeps a client at each node, because some nodes may not serve.
            if (value == Math.max(range.least(), range.key().equals("count") ? episode.nodes() : 0)) {
                ends.add(range.key() + " least");
            }
            // Later operations take a part of the shares of earlier ones.
            boolean isShare = episode.workload().kind().operations().contains(range.key());
            // Frequent snapshots bound the size of values, so any size beyond the usual one counts.
            if (range.key().equals(ValueSize.KEY)
                    ? value > range.usual()
                    : value >= range.most() * (isShare ? 0.75 : 1)) {
                ends.add(range.key() + " most");
            }
        }
        return ends;
    }

    private static long value(Workload workload, String key) {
        ClientGroup first = workload.groups().get(0);
        if (workload.kind().operations().contains(key)) {
            return workload.groups().stream()
                    .mapToLong(group -> 100L
                            * group.mix().getOrDefault(OperationKind.of(key), 0)
                            / group.mix().values().stream()
                                    .mapToInt(weight -> weight)
                                    .sum())
                    .max()
                    .orElseThrow();
        }
        String text = workload.kind().settings().getOrDefault(key, "-1");
        return switch (key) {
            case "keys" -> workload.keys();
            case "timeout" -> workload.timeout().toMillis();
            case "count" ->
                workload.groups().stream().mapToInt(ClientGroup::clients).max().orElseThrow();
            case "rate" -> first.rate() == 0 ? WorkloadReader.CLOSED_LOOP : Math.round(first.rate());
            case ValueSize.KEY -> workload.kind().valueSize().most();
            default ->
                text.endsWith("s")
                        ? YamlMap.parse("setting", "time: " + text)
                                .duration("time")
                                .toMillis()
                        : Long.parseLong(text);
        };
    }
}
