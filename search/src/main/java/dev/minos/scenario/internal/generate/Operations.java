package dev.minos.scenario.internal.generate;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Alias;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws episodes in which one of the store's own operations meets another fault. It has its own random source, so the
 * other episodes are the same with and without operations. Belongs to one thread at a time.
 */
public final class Operations {
    /** Of the time in episodes with random faults. */
    private static final double SHARE = 0.25;

    /** Crashes weigh most: an operation that rewrites files must be atomic. Nothing here takes a member's data. */
    private static final Map<FaultFamily, Double> STRIKES =
            Map.of(FaultFamily.KILL, 3.0, FaultFamily.POWER, 3.0, FaultFamily.PARTITION, 2.0, FaultFamily.PAUSE, 1.0);

    private final Choices choices = new Choices();
    private final List<AdminFault> operations;
    private long millis;

    /** @param operations each aimed at the role that its node must have */
    public Operations(List<AdminFault> operations, long seed) {
        this.operations = operations;
        choices.reseed(seed);
    }

    /** @param otherMillis the time that the other episodes with random faults have taken */
    public boolean isDue(Repertoire repertoire, ClusterSettings cluster, long otherMillis) {
        return !possible(cluster).isEmpty()
                && (repertoire.faults().isEmpty() || millis < SHARE * (millis + otherMillis));
    }

    public void took(long episodeMillis) {
        millis += episodeMillis;
    }

    private List<AdminFault> possible(ClusterSettings cluster) {
        return operations.stream()
                .filter(operation -> cluster.nodes() > 1 || operation.target() == Target.Role.ONE)
                .toList();
    }

    /** Gives an episode without faults an operation, and a fault that strikes while it runs or just before. */
    public Generator.Episode in(
            Generator.Episode plain, Repertoire repertoire, ClusterSettings cluster, long failover) {
        AdminFault operation = choices.leastTried("operation", possible(cluster), AdminFault::operation, any -> 1);
        List<String> nodes = IntStream.range(0, cluster.nodes())
                .mapToObj(i -> !repertoire.reportsLeader() || cluster.nodes() == 1
                        ? "n" + (i + 1)
                        : i == 0 ? Alias.FIRST_LEADER : Alias.follower(i))
                .toList();
        boolean atFirst = nodes.size() == 1
                || (operation.target() == Target.Role.ONE
                        ? choices.chance(0.5)
                        : operation.target() == Target.Role.LEADER);
        String node = atFirst ? nodes.get(0) : other(nodes, nodes.get(0));
        String run = "+" + choices.between(100, Math.min(failover, Generator.LONGEST_SCALE_MILLIS) * 2.0) + "ms "
                + new AdminFault(operation.operation(), Target.of(node)).line();
        List<FaultTemplate> strikes = repertoire.faults().stream()
                .filter(fault -> cluster.supports(fault) && STRIKES.containsKey(FaultFamily.of(fault)))
                .toList();
        List<String> lines = List.of("0s " + run);
        if (!strikes.isEmpty()) {
            FaultTemplate strike = choices.leastTried(
                    operation.operation() + " meets",
                    strikes,
                    FaultTemplate::text,
                    fault -> fault.weight() * STRIKES.getOrDefault(FaultFamily.of(fault), 1.0));
            // A node that is away meanwhile finds, when it returns, that the others have compacted or reconfigured.
            boolean isBefore = nodes.size() > 2 && strike.removesOne() && choices.chance(0.3);
            String struck = isBefore || choices.chance(0.3) ? other(nodes, node) : node;
            long hold = strike.effect().restarts() && !isBefore
                    ? choices.between(50, 300)
                    : choices.between(failover * 0.7, failover * 2.0);
            String fault = "+" + hold + "ms " + strike.line(struck, other(nodes, struck), failover, choices);
            // A request may take milliseconds, and a command seconds.
            lines = isBefore
                    ? List.of("0s " + fault, "with " + hold / 2 + "ms " + run)
                    : List.of("0s " + run, "with " + choices.between(2, 1000) + "ms " + fault);
        }
        Plan plan = Plan.parse(lines);
        Timing old = plain.scenario().timing();
        return new Generator.Episode(
                ScenarioBuilder.of(plain.scenario(), draft -> {
                    draft.plan = plan;
                    draft.timing = new Timing(
                            old.warmUp(),
                            Timing.AS_PLANNED,
                            old.quiet(),
                            old.recoverWithin(),
                            false,
                            old.statesRecovery());
                }),
                plain.workload(),
                null,
                Stream.concat(plain.choices().stream(), choices.takeRecent().stream())
                        .toList());
    }

    private String other(List<String> nodes, String node) {
        return nodes.size() == 1
                ? node
                : choices.any(nodes.stream().filter(name -> !name.equals(node)).toList());
    }
}
