package dev.minos.search.generate;

import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What may be drawn for one system on one machine.
 *
 * @param workloads by name
 * @param sizes numbers of nodes, the most usual first
 * @param options the node options that the system has, among {@link #SETTINGS}
 * @param carriesMessages whether the nodes are Maelstrom programs
 */
public record Repertoire(
        Map<String, WorkloadSource> workloads,
        List<FaultTemplate> faults,
        Set<Trigger.Event> events,
        List<Integer> sizes,
        Set<String> options,
        boolean reportsLeader,
        boolean carriesMessages,
        Promises promises) {
    public static final List<Integer> SIZES = List.of(3, 5, 1);

    /** The node options that are varied, or that faults need. */
    public static final Set<String> SETTINGS = Set.of(
            "election-timeout",
            "election-timeout-ms",
            "heartbeat-ms",
            "snapshot-every",
            "segment-bytes",
            "consistent-reads",
            "groups",
            "failpoints");

    public Repertoire {
        workloads = Collections.unmodifiableMap(new LinkedHashMap<>(workloads));
        faults = List.copyOf(faults);
        events = Set.copyOf(events);
        sizes = List.copyOf(sizes);
        options = Set.copyOf(options);
    }

    /** Everything but damaged files, as Minos' own nodes support it on a machine with every means. */
    public static Repertoire complete(Function<String, Optional<Scenario>> catalogue) {
        Map<String, WorkloadSource> workloads = WorkloadSource.builtIn(catalogue);
        workloads.remove(WorkloadSource.LOG);
        List<FaultTemplate> faults = new ArrayList<>(FaultFamily.allTemplates());
        faults.removeAll(FaultFamily.DAMAGE.templates());
        Set<Trigger.Event> events = Set.of(Trigger.Event.values());
        return new Repertoire(workloads, faults, events, SIZES, SETTINGS, true, false, Promises.DEFAULT);
    }

    /** Returns whether the store usually has several nodes. */
    public boolean isReplicated() {
        return sizes.get(0) > 1;
    }

    /** @param nodes 0 for any number */
    public Repertoire forCluster(int nodes, boolean hasLeader) {
        List<Integer> allowed = nodes == 0 ? sizes : List.of(nodes);
        return new Repertoire(workloads, faults, events, allowed, options, hasLeader, carriesMessages, promises);
    }

    public Repertoire withFaults(List<FaultTemplate> others) {
        return new Repertoire(workloads, others, events, sizes, options, reportsLeader, carriesMessages, promises);
    }

    /** Returns whether the store promises that other nodes take over from any lost one, with all writes. */
    public boolean failsOver() {
        return promises.failsOverSafely() && promises.tolerates() != 0;
    }

    public String mainWorkload() {
        return workloads.keySet().iterator().next();
    }

    /** The fault that takes one node away to cause a failover; null if there is none. */
    public @Nullable FaultTemplate removal() {
        return faults.stream().filter(FaultTemplate::removesOne).findFirst().orElse(null);
    }
}
