package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.system.internal.spi.Promises;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The store and the cluster for which an episode is drawn. Plain numbers are milliseconds. */
public record Stage(
        Repertoire repertoire, ClusterSettings cluster, Generator.Speed speed, Choices choices, Pairs pairs) {
    public long failover() {
        return speed.failover().toMillis();
    }

    /** The same up to a limit, for times that need not outlast a failover. */
    public long scale() {
        return Math.min(failover(), Generator.LONGEST_SCALE_MILLIS);
    }

    /** Those that the search may use and the cluster supports. */
    public List<FaultTemplate> faults() {
        return repertoire.faults().stream().filter(cluster::supports).toList();
    }

    /** Those that may strike at any time. Only at a held file operation does a torn write leave sectors atomic. */
    List<FaultTemplate> anytimeFaults() {
        return faults().stream()
                .filter(fault -> fault.kind() != FaultKind.TORN_WRITE)
                .toList();
    }

    public List<FaultTemplate> faults(FaultKind kind) {
        return faults().stream().filter(fault -> fault.kind() == kind).toList();
    }

    /** Roles in place of names, the leader first, so that a plan does the same if another node leads. */
    public List<String> nodes() {
        return IntStream.range(0, cluster.nodes())
                .mapToObj(i -> !repertoire.reportsLeader() || cluster.nodes() == 1
                        ? "n" + (repertoire.firstNode() + i)
                        : i == 0 ? Alias.FIRST_LEADER : Alias.follower(i))
                .toList();
    }

    public String other(String node) {
        List<String> others =
                nodes().stream().filter(name -> !name.equals(node)).toList();
        return others.isEmpty() ? node : choices.any(others);
    }

    public Fault aim(FaultTemplate fault, String node) {
        return fault.at(node, other(node), failover(), choices);
    }

    /** Whether this is a single node of a store that also runs on more. */
    public boolean isSpare() {
        return cluster.nodes() == 1 && Collections.max(repertoire.sizes()) > 1;
    }

    /** Whether the store holds elections, so that faults around them deserve much of the time. */
    public boolean elects() {
        return repertoire.failsOver()
                && repertoire.reportsLeader()
                && repertoire.sizes().get(0) > 1;
    }

    /** From the start of a node until it should take writes. */
    public long serving() {
        return speed.restart().toMillis()
                + (repertoire.reportsLeader() ? speed.election().toMillis() : 0);
    }

    /** After the step before and a pause, once the store has taken writes again for so long. */
    When afterWrites(long pause, long millis) {
        return repertoire.events().contains(Trigger.Event.WRITE)
                ? When.then(pause).on(Trigger.Event.WRITE, millis, 3_000 + 2 * serving() + 2 * failover())
                : When.then(pause + serving() + millis);
    }

    /** Those of a kill, a power failure and a stop that the search may use on one node, and the store survives on all. */
    List<FaultTemplate> crashes() {
        return anytimeFaults().stream()
                .filter(fault -> fault.shape() == FaultTemplate.Shape.NODE
                        && fault.effect().restarts()
                        && !fault.losesData())
                .filter(any -> repertoire.promises().survives().contains(Promises.Hazard.CRASH))
                .toList();
    }

    /** A Maelstrom store reports no leader, but its messages show one. */
    boolean aimsAtBusiest() {
        return repertoire.carriesMessages()
                && sample(repertoire.mainWorkload()).workload().kind().takesFreshKeys();
    }

    /** Those that the cluster supports. All but registers need a single group. */
    List<String> workloads() {
        return Choices.preferring(
                List.copyOf(repertoire.workloads().keySet()),
                name -> !cluster.options().containsKey("groups") || name.equals(WorkloadSource.REGISTERS));
    }

    /** Clients of the workload, for which no choice is counted. */
    Scenario sample(String workload) {
        return source(workload).draw(cluster.nodes(), failover(), new Choices());
    }

    WorkloadSource source(String workload) {
        return Objects.requireNonNull(repertoire.workloads().get(workload));
    }
}
