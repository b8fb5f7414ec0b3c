package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** The store and the cluster for which an episode is drawn. Plain numbers are milliseconds. */
public record Stage(Repertoire repertoire, ClusterSettings cluster, Generator.Speed speed, Choices choices) {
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

    /** Registers get the most episodes: most kinds of bug show in them, and their explanations are the shortest. */
    String anyWorkload() {
        Set<String> names = repertoire.workloads().keySet();
        String registers = WorkloadSource.REGISTERS;
        double weight = Math.max(2, names.size() / 2.0);
        // The other workloads need a single group.
        return cluster.options().containsKey("groups") && names.contains(registers)
                ? registers
                : choices.leastTried("workload", names, name -> name, name -> name.equals(registers) ? weight : 1);
    }

    /** Those of the main workload. */
    public Scenario clients() {
        return clients(repertoire.mainWorkload(), failover());
    }

    Scenario clients(String workload, long failover) {
        return Objects.requireNonNull(repertoire.workloads().get(workload)).draw(cluster.nodes(), failover, choices);
    }

    /** An episode of the main workload. */
    public Strategy.Draft draft(Scenario clients, List<Plan.Step> steps) {
        return draft(repertoire.mainWorkload(), clients, steps);
    }

    /** The same with more writers, which get time to write many keys before the first fault. */
    public Strategy.Draft filled(Scenario clients, List<Plan.Step> steps) {
        Duration warmUp = Collections.max(List.of(speed.margin(), Duration.ofSeconds(1)));
        return draft(Workloads.filling(clients), steps).timed(warmUp, Timing.AS_PLANNED);
    }

    Strategy.Draft draft(String workload, Scenario clients, List<Plan.Step> steps) {
        // A change of members needs a majority of the old and of the new ones.
        boolean changesMembers = steps.stream().anyMatch(step -> FaultFamily.MEMBERSHIP.has(step.fault()));
        Duration recovery = Duration.ofMillis(Math.max(5 * failover(), changesMembers ? 25_000 : 0));
        Duration within = Collections.max(List.of(clients.timing().recoverWithin(), recovery));
        Duration time = steps.isEmpty() ? Duration.ofSeconds(3) : Timing.AS_PLANNED;
        Scenario scenario = ScenarioBuilder.of(clients, draft -> {
            draft.timing = new Timing(speed.margin(), time, speed.margin(), within, false);
            draft.schedule = List.of();
            draft.plan = new Plan(steps);
            draft.until = null;
            draft.evidence = List.of();
            draft.reach = List.of();
            draft.nodeOptions = cluster.options();
        });
        return new Strategy.Draft(workload, scenario, false);
    }
}
