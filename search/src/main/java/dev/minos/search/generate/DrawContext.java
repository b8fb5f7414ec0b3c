package dev.minos.search.generate;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.search.generate.FaultTemplate.Shape;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.system.internal.spi.Promises;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The store and the cluster for which an episode is drawn. Plain numbers are milliseconds. */
public record DrawContext(
        Repertoire repertoire,
        ClusterSettings cluster,
        StoreProfile profile,
        Choices choices,
        Pairs pairs,
        StoreFacts facts) {
    public int size() {
        return cluster.nodes();
    }

    public boolean has(Need need) {
        return cluster.needs().contains(need);
    }

    public long failover() {
        return profile.failover();
    }

    /** Returns the failover time up to a limit, for times that need not outlast a failover. */
    public long scale() {
        return Math.min(failover(), Generator.LONGEST_SCALE_MILLIS);
    }

    /** Returns the faults that the search may use and the cluster supports. */
    public List<FaultTemplate> faults() {
        return repertoire.faults().stream().filter(cluster::supports).toList();
    }

    /**
     * Returns the faults that may strike at any time. Only at a held file operation does a torn write leave sectors
     * atomic. A read error needs a reason to read, and a failed fsync needs replicas or a loss of the page cache.
     */
    public List<FaultTemplate> anytimeFaults() {
        return faults(fault -> fault.kind() != FaultKind.TORN_WRITE
                && !fault.fails(DiskTrouble.Operation.READ)
                && !(fault.fails(DiskTrouble.Operation.FSYNC) && (size() < 3 || !repertoire.failsOver())));
    }

    public List<FaultTemplate> faults(Predicate<FaultTemplate> test) {
        return faults().stream().filter(test).toList();
    }

    public List<FaultTemplate> anytimeFaults(Predicate<FaultTemplate> test) {
        return anytimeFaults().stream().filter(test).toList();
    }

    public List<FaultTemplate> faults(FaultKind kind) {
        return faults().stream().filter(fault -> fault.kind() == kind).toList();
    }

    /**
     * Returns the nodes as roles in place of names, the leader first, so that a plan does the same if another node
     * leads.
     */
    public List<String> nodes() {
        return IntStream.range(0, cluster.nodes())
                .mapToObj(i -> !repertoire.reportsLeader() || cluster.nodes() == 1
                        ? "n" + (repertoire.carriesMessages() ? i : i + 1)
                        : i == 0 ? Alias.FIRST_LEADER : Alias.follower(i))
                .toList();
    }

    /** Returns the other nodes. A single node stands in for them. */
    public List<String> others(String node) {
        return Choices.preferring(nodes(), name -> !name.equals(node));
    }

    public String other(String node) {
        return choices.any(others(node));
    }

    public Fault aim(FaultTemplate fault, String node) {
        return fault.at(node, other(node), failover(), choices);
    }

    /** Returns whether this is a single node of a store that also runs on more. */
    public boolean isSingleNode() {
        return cluster.nodes() == 1 && Collections.max(repertoire.sizes()) > 1;
    }

    /** Returns whether the store holds elections, so that faults around them deserve much of the time. */
    public boolean elects() {
        return repertoire.failsOver() && repertoire.reportsLeader() && repertoire.isReplicated();
    }

    /** Returns the time after its start at which a node should take writes. */
    public long serving() {
        return profile.restart() + (repertoire.reportsLeader() && repertoire.isReplicated() ? profile.election() : 0);
    }

    /**
     * Returns the time within which a store that has a majority should serve, also after a split vote and with clients
     * that back off.
     */
    public long patience() {
        return 2_000 + 4 * failover() + profile.restart();
    }

    /** Returns the time without service after which a store that has a majority has stalled. */
    public long recovery() {
        return Math.max(Timing.RECOVER_WITHIN.toMillis(), 5 * failover());
    }

    /** Returns the start of a step that begins after a pause, once the store has taken writes again for so long. */
    public When afterWrites(long pause, long millis) {
        return repertoire.events().contains(Trigger.Event.WRITE)
                ? When.then(pause).on(Trigger.Event.WRITE, millis, 3_000 + 2 * serving() + 2 * failover())
                : When.then(pause + serving() + millis);
    }

    /**
     * Returns those of a kill, a power failure and a stop that the search may use on one node, and the store survives
     * on all.
     */
    public List<FaultTemplate> crashes() {
        boolean survives = repertoire.promises().survives().contains(Promises.Hazard.CRASH);
        return anytimeFaults(
                one -> survives && one.shape() == Shape.NODE && one.effect().restarts() && !one.losesData());
    }

    /** Returns the crashes that give a store no time to repair its files. */
    public List<FaultTemplate> suddenCrashes() {
        return crashes().stream()
                .filter(fault -> fault.kind() != FaultKind.STOP)
                .toList();
    }

    /** Draws a node that has the role which the operation needs. */
    public String nodeFor(AdminFault operation) {
        Target role = operation.target();
        boolean atLeader =
                role == Target.Role.ONE ? choices.chance(Chance.OPERATION_AT_LEADER) : role == Target.Role.LEADER;
        return atLeader ? nodes().get(0) : other(nodes().get(0));
    }

    /**
     * Returns whether faults aim at the busiest node in place of the leader. A Maelstrom store reports no leader, but
     * its messages show one.
     */
    public boolean aimsAtBusiest() {
        return repertoire.carriesMessages()
                && sample(repertoire.mainWorkload()).workload().kind().takesFreshKeys();
    }

    /** Returns the workloads that the cluster supports. All but registers need a single group. */
    public List<String> workloads() {
        return Choices.preferring(
                List.copyOf(repertoire.workloads().keySet()),
                name -> !cluster.options().containsKey("groups") || name.equals(WorkloadSource.REGISTERS));
    }

    public boolean canAccompany(String workload) {
        return WarmCluster.canAccompany(sample(workload));
    }

    /** Returns whether the store fails over, and a chain of its failovers fits into an episode. */
    public boolean affordsFailovers() {
        return profile.failsOver() && repertoire.failsOver() && 6 * failover() < Millis.LONGEST_CHAIN;
    }

    /** Estimates the time that these steps take. */
    public long cost(List<Plan.Step> steps) {
        return end(steps, index -> true);
    }

    /** Estimates the time by which faults of these kinds outlast the last step. */
    public long overhang(List<Plan.Step> steps, Predicate<FaultKind> counts) {
        long latest =
                end(steps, index -> counts.test(FaultKind.of(steps.get(index).fault())));
        return Math.max(0, latest - end(steps, index -> index == steps.size() - 1));
    }

    private long end(List<Plan.Step> steps, IntPredicate counts) {
        long start = 0;
        long end = 0;
        long latest = 0;
        // The steps that run with each other form a group, which the next step may still end early.
        long groupEnd = 0;
        for (int index = 0; index < steps.size(); index++) {
            Plan.Step step = steps.get(index);
            if (step.start() != Plan.Start.WITH) {
                latest = Math.max(latest, step.start() == Plan.Start.INSTEAD ? 0 : groupEnd);
                groupEnd = 0;
            }
            Trigger on = step.trigger();
            start = step.at().toMillis()
                    + (step.start() == Plan.Start.AT ? 0 : step.start() == Plan.Start.THEN ? end : start);
            // An event is expected within a quarter of the time that a step waits for it.
            start += on == null || on.limit() == null
                    ? 0
                    : on.limit().dividedBy(4).plus(on.delay()).toMillis();
            end = start
                    + step.hold().toMillis()
                    + (step.until() == null ? 0 : Millis.WRITE * step.until().writes());
            boolean restarts = FaultKind.of(step.fault()).impact().mayRestartNodes();
            end += restarts ? Math.max(profile.restart(), profile.nodeStart()) : 0;
            groupEnd = Math.max(groupEnd, counts.test(index) ? end : 0);
        }
        return Math.max(latest, groupEnd);
    }

    /**
     * Returns whether more faults may follow these steps. They may until the final check is paid for, unless they could
     * repair harm that only it shows.
     */
    public boolean hasRoomAfter(List<Plan.Step> steps) {
        return cost(steps) < profile.faultTime()
                && steps.stream()
                        .map(step -> FaultKind.of(step.fault()))
                        .noneMatch(kind -> kind.risk().isLatent() || FaultFamily.takesAMember(kind));
    }

    /** Returns clients of the workload, for which no choice is counted. */
    Scenario sample(String workload) {
        return source(workload).draw(cluster.nodes(), failover(), new Choices());
    }

    WorkloadSource source(String workload) {
        return Objects.requireNonNull(repertoire.workloads().get(workload));
    }
}
