package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Need;
import dev.minos.fault.Trigger;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the faults of one episode: one to three, of which each later one is placed in relation to the one before, and
 * sometimes a degraded network or disk behind them. Used once, by one thread.
 */
final class PlanGenerator {
    /** More than the snapshot intervals that are drawn most, with several writes in a log entry. */
    private static final int MANY_WRITES = 150;

    private static final int FEW_WRITES = 15;
    /** For a store whose snapshot interval cannot be set; 1,000 entries is a common one. */
    static final int FLOOD = 1_200;

    private static final int OUTAGES_OF_ONE_NODE = 3;
    private static final int TERMS_OF_A_BYSTANDER = 3;
    private static final long LONGEST_LAG_MILLIS = 40_000;
    private static final long LONGEST_CATCH_UP_MILLIS = 15_000;
    private static final long SLOW_FSYNC_MILLIS = 100;

    private final Repertoire repertoire;
    private final ClusterSettings cluster;
    private final long failover;
    /** The same up to a limit, for times that need not outlast a failover. */
    private final long scale;

    private final Choices choices;
    private final Targets targets;
    private final Function<FaultTemplate, Collection<String>> logLines;
    private final List<FaultTemplate> possible;
    private final List<String> nodes;
    private final List<String> lines = new ArrayList<>();
    private final List<FaultTemplate> drawn = new ArrayList<>();
    private long length;

    /** How a fault is placed in relation to the one before. */
    private enum Relation {
        /** At an event that the other one causes. */
        TRIGGERED,
        /** Just before the other one heals, so that its node is needed at once, with the state that it has. */
        HANDOVER,
        OVERLAPPING,
        AFTERWARDS
    }

    /** @param hold in milliseconds; with {@code longest} above it, the step waits for writes */
    private record Step(FaultTemplate fault, String node, long hold, long longest) {}

    /**
     * What faults may hit besides nodes by name and role.
     *
     * @param busiest whether the busiest node stands in for a leader that is not reported
     * @param services those on which the nodes depend
     */
    record Targets(boolean busiest, List<String> services) {}

    /**
     * @param failover in milliseconds
     * @param logLines regular expressions for the rare log lines that have followed a fault
     */
    PlanGenerator(
            Repertoire repertoire,
            ClusterSettings cluster,
            long failover,
            Choices choices,
            Targets targets,
            Function<FaultTemplate, Collection<String>> logLines) {
        this.repertoire = repertoire;
        this.cluster = cluster;
        this.failover = failover;
        this.choices = choices;
        this.scale = Math.min(failover, Generator.LONGEST_SCALE_MILLIS);
        this.targets = targets;
        this.logLines = logLines;
        this.possible = repertoire.faults().stream().filter(cluster::supports).toList();
        // Roles in place of names, so that a plan does the same on a cluster in which another node leads.
        this.nodes = IntStream.range(0, cluster.nodes())
                .mapToObj(i -> !repertoire.reportsLeader() || cluster.nodes() == 1
                        ? "n" + (repertoire.firstNode() + i)
                        : i == 0 ? "first-leader" : "follower-" + i)
                .toList();
    }

    /** The faults of {@link #lines}, without the one in the background. */
    List<FaultTemplate> drawn() {
        return drawn;
    }

    /** No lines if the cluster supports no fault. */
    List<String> lines(int steps) {
        if (possible.isEmpty()) {
            return List.of();
        }
        FaultTemplate background = choices.chance(0.35) ? background() : null;
        Relation next = steps == 1 ? null : relation();
        FaultTemplate first = fault(next == Relation.TRIGGERED ? PlanGenerator::causesEvents : any -> true);
        Step step = add(background == null ? "0s" : "with 200ms", "", first, firstNode(first), next);
        for (int i = 1; next != null && !survivable().isEmpty(); i++) {
            Relation relation = next;
            next = i + 1 == steps ? null : relation();
            step = follow(step, relation, next);
        }
        if (background != null && !drawn.contains(background)) {
            String node = choices.any(nodes);
            lines.add(0, "0s +" + (length + 400) + "ms " + background.line(node, other(node), failover, choices));
        } else {
            lines.set(0, lines.get(0).replaceFirst("^with 200ms", "0s"));
        }
        return lines;
    }

    /** One fault of each of these families, one after the other. */
    List<String> oneOfEach(List<FaultFamily> families) {
        for (FaultFamily family : families) {
            List<FaultTemplate> faults =
                    survivable().stream().filter(family.templates()::contains).toList();
            if (!faults.isEmpty()) {
                FaultTemplate fault = leastTried("fault", faults);
                add(lines.isEmpty() ? "0s" : "then " + scale / 2 + "ms", "", fault, firstNode(fault), null);
            }
        }
        return lines;
    }

    /**
     * Every node loses power amid writes, after slow fsyncs have left more unsynced. A store may lose only the writes of
     * one fsync, which later writes can hide, so this is repeated where no replica makes up for the loss.
     */
    List<String> outage(FaultTemplate power) {
        String node = nodes.get(0);
        FaultTemplate slow = cluster.first(repertoire, FaultFamily.DISK);
        for (int round = 0; round < (nodes.size() == 1 ? OUTAGES_OF_ONE_NODE : 1); round++) {
            String start = round == 0 ? "" : "then ";
            if (slow != null) {
                lines.add(start + "0s +" + (scale + 400) + "ms " + slow.line(node, node, failover, choices));
            }
            add((slow == null ? start : "with ") + scale + "ms", "", power, node, null);
        }
        return lines;
    }

    /** A follower is away for so many writes. */
    List<String> laggard(FaultTemplate removal, int writes) {
        drawn.add(removal);
        lines.add("0s +" + scale / 2 + "ms until " + writes + " writes within " + longestLag(writes) + "ms: "
                + removal.line(nodes.get(1), nodes.get(1), failover, choices));
        return lines;
    }

    private long longestLag(int writes) {
        return 2 * failover + Math.min(LONGEST_LAG_MILLIS, 10L * writes);
    }

    /**
     * The laggard crashes while it installs a snapshot. Slow fsyncs stretch the moments in which only some of its files
     * are new.
     */
    List<String> interruptedInstallation(FaultTemplate removal, int writes) {
        laggard(removal, writes);
        long patience = longestLag(writes) + 2 * failover + LONGEST_CATCH_UP_MILLIS;
        long after = choices.between(10, 4.0 * SLOW_FSYNC_MILLIS);
        lines.add("with 0s +" + (patience + after) + "ms slow-fsync " + nodes.get(1) + " " + SLOW_FSYNC_MILLIS + "ms");
        lines.add("instead 0s +100ms on snapshot received after " + after + "ms within " + patience + "ms: kill it");
        return lines;
    }

    /**
     * A follower misses several changes of the leader. It then gets its entries from a leader that has had to catch up
     * itself, which only five nodes allow.
     */
    List<String> bystander(FaultTemplate removal, Duration restart) {
        drawn.add(removal);
        long hold = 2 * failover;
        long rest = failover + 500;
        long each = hold + rest + (removal.effect().restarts() ? restart.toMillis() : 0);
        lines.add("0s +" + (TERMS_OF_A_BYSTANDER * each + 2 * rest) + "ms "
                + removal.line(nodes.get(1), nodes.get(1), failover, choices));
        for (int term = 0; term < TERMS_OF_A_BYSTANDER; term++) {
            lines.add((term == 0 ? "with " : "then ") + rest + "ms +" + hold + "ms on write within " + 4 * hold + "ms: "
                    + removal.line(Alias.IT, Alias.IT, failover, choices));
        }
        return lines;
    }

    private Relation relation() {
        return choices.leastTried("relation", List.of(Relation.values()), 0.75);
    }

    private @Nullable FaultTemplate background() {
        List<FaultTemplate> degrading = possible.stream()
                .filter(fault -> fault.effect() == Effect.DEGRADES)
                .toList();
        return degrading.isEmpty() ? null : leastTried("background", degrading);
    }

    private static boolean causesEvents(FaultTemplate fault) {
        return fault.effect() != Effect.DEGRADES;
    }

    private FaultTemplate fault(Predicate<FaultTemplate> suits) {
        List<FaultTemplate> suitable = survivable().stream().filter(suits).toList();
        return leastTried("fault", suitable.isEmpty() ? survivable() : suitable);
    }

    /** A node that loses data while another one has lost data or is removed can destroy the quorum for good. */
    private List<FaultTemplate> survivable() {
        return possible.stream()
                .filter(fault -> !takesAMember(fault)
                        || drawn.stream()
                                .filter(PlanGenerator::takesAMember)
                                .noneMatch(other -> losesData(fault) || losesData(other)))
                .toList();
    }

    private static boolean takesAMember(FaultTemplate fault) {
        return losesData(fault) || FaultFamily.of(fault) == FaultFamily.MEMBERSHIP;
    }

    private static boolean losesData(FaultTemplate fault) {
        return fault.verb().equals("wipe") || FaultFamily.of(fault) == FaultFamily.DAMAGE;
    }

    private FaultTemplate leastTried(String subject, List<FaultTemplate> faults) {
        // Only some clusters have the means for a family, so it weighs more where they do. Every Maelstrom cluster has
        // them, and there the weight goes only to the background: alone, such faults change no leader.
        int withMeans = repertoire.carriesMessages() && subject.equals("fault") ? 1 : 3;
        FaultFamily family = choices.leastTried(
                subject + " family with " + cluster.needs().stream().sorted().toList(),
                faults.stream().map(FaultFamily::of).distinct().toList(),
                FaultFamily::text,
                one -> one.weight() * (one.templates().get(0).needs().isEmpty() ? 1 : withMeans));
        return choices.leastTried(
                subject,
                faults.stream().filter(family.templates()::contains).toList(),
                FaultTemplate::text,
                FaultTemplate::weight);
    }

    /** Not beside the name of another node, which may be the same one. */
    private boolean canAimAtBusiest(FaultTemplate fault) {
        return targets.busiest() && nodes.size() > 1 && !namesTwo(fault);
    }

    private String firstNode(FaultTemplate fault) {
        // A name hits the leader too, one time in three.
        if (canAimAtBusiest(fault) && choices.leastTried("target", List.of(0, 1), 1) == 0) {
            return Alias.BUSIEST;
        }
        return repertoire.reportsLeader() && choices.leastTried("target", List.of(0, 1), 0.8) == 0
                ? nodes.get(0)
                : other(repertoire.reportsLeader() ? nodes.get(0) : "");
    }

    private String other(String node) {
        List<String> others = nodes.stream().filter(name -> !name.equals(node)).toList();
        return others.isEmpty() ? nodes.get(0) : choices.any(others);
    }

    private Step follow(Step before, Relation relation, @Nullable Relation next) {
        // Some episodes keep to one family, in the manner of swarm testing: faults of other kinds can hide its bugs.
        FaultFamily family = choices.chance(0.25) ? FaultFamily.of(before.fault()) : null;
        // Nodes that are down already cannot crash.
        Effect effect = before.fault().effect();
        boolean areDown = (effect == Effect.CRASHES_QUORUM || (effect.restarts() && nodes.size() == 1))
                && (relation == Relation.HANDOVER || relation == Relation.OVERLAPPING);
        FaultTemplate fault = fault(one -> causesEvents(one)
                && (family == null || FaultFamily.of(one) == family)
                && !(areDown && one.effect().restarts()));
        String event = relation == Relation.TRIGGERED ? event(before) : null;
        if (event != null) {
            long delay = choices.chance(0.5) ? 0 : choices.between(10, scale * 0.5);
            long limit = before.longest() + failover + (before.fault().effect().restarts() ? 3000 : 500);
            String trigger = " on " + event + (delay == 0 ? "" : " after " + delay + "ms") + " within " + limit + "ms";
            String node = choices.chance(0.6) && !namesTwo(fault) ? "it" : nextNode(before, fault);
            return add("with 0s", trigger, fault, node, next);
        }
        String start = switch (relation) {
            case HANDOVER -> "with " + Math.max(0, before.hold() - choices.between(20, 200)) + "ms";
            case OVERLAPPING, TRIGGERED -> "with " + choices.between(5, (double) before.hold()) + "ms";
            case AFTERWARDS -> "then " + choices.between(1, scale * 0.5) + "ms";
        };
        return add(start, "", fault, nextNode(before, fault), next);
    }

    private static boolean namesTwo(FaultTemplate fault) {
        return fault.text().contains("{other}");
    }

    /** The node that leads by then, another one than before, or the same again. */
    private String nextNode(Step before, FaultTemplate fault) {
        boolean canAimAtLeader = repertoire.reportsLeader() && nodes.size() > 1 && !namesTwo(fault);
        if (canAimAtLeader && choices.chance(0.45)) {
            return "leader";
        }
        if (canAimAtBusiest(fault) && choices.chance(0.45)) {
            return Alias.BUSIEST;
        }
        return nodes.contains(before.node()) && !fault.equals(before.fault()) && choices.chance(0.25)
                ? before.node()
                : other(before.node());
    }

    /** An event that this step can cause and the system can show; null if there is none. */
    private @Nullable String event(Step before) {
        Effect effect = before.fault().effect();
        boolean mayHitLeader =
                !before.node().startsWith("follower") || !before.fault().text().contains("{node}");
        List<String> events = new ArrayList<>();
        for (Trigger.Event event : Trigger.Event.values()) {
            boolean isLikely = switch (event) {
                case ELECTION, NEW_LEADER -> mayHitLeader && nodes.size() > 1;
                case RESTART -> effect.restarts();
                case CATCH_UP -> effect != Effect.INSTANT && effect.leavesQuorum() && nodes.size() > 1;
                case SNAPSHOT -> cluster.options().containsKey("snapshot-every");
                case LOG -> !logLines.apply(before.fault()).isEmpty();
                case FILE -> cluster.needs().contains(Need.DISK);
                case LEADER, WRITE, COMMIT -> false;
            };
            if (isLikely && repertoire.events().contains(event)) {
                events.add(event.text());
            }
        }
        if (events.isEmpty()) {
            return null;
        }
        String event = choices.leastTried("event", events, 1);
        if (event.equals(Trigger.Event.LOG.text())) {
            return event + " " + choices.any(List.copyOf(logLines.apply(before.fault())));
        }
        return event.equals(Trigger.Event.FILE.text())
                ? event + " " + choices.leastTried("file", List.of("fsync", "rename", "create", "delete"), 0.8)
                : event;
    }

    private Step add(String start, String trigger, FaultTemplate fault, String node, @Nullable Relation next) {
        Effect effect = fault.effect();
        // The events that follow a fault are those of nodes.
        String services = next == Relation.TRIGGERED ? null : services(fault);
        long hold;
        int writes = 0;
        if (effect == Effect.INSTANT) {
            hold = 300;
        } else if (effect == Effect.DEGRADES) {
            hold = choices.between(scale * 0.7, scale * 2.0);
        } else if (services != null) {
            // A lease that a service holds must have time to end.
            hold = choices.between(failover * 0.7, failover * 1.5);
        } else if (!effect.leavesQuorum()
                || (nodes.size() < 3 && targets.services().isEmpty())) {
            hold = effect.restarts() ? choices.between(50, 300) : choices.between(failover * 0.7, failover * 2.0);
        } else if (next == Relation.HANDOVER) {
            // Its end must be known in advance.
            hold = choices.between(failover * 0.7, failover * 2.5);
        } else {
            // Too short for a failover, long enough for one, or long enough for the node to need a snapshot.
            boolean mayFlood = !repertoire.options().contains("snapshot-every") && !repertoire.carriesMessages();
            writes = choices.leastTried(
                    "writes",
                    mayFlood ? List.of(FEW_WRITES, MANY_WRITES, 0, FLOOD) : List.of(FEW_WRITES, MANY_WRITES, 0),
                    0.6);
            // A leader with a long lease acknowledges writes while it is cut off, so they would end the fault too
            // early.
            double least = failover > scale ? 1.2 : 0.5;
            hold = writes == 0
                    ? choices.between(50, failover * 0.7)
                    : choices.between(failover * least, failover * 1.5);
        }
        long longest = writes == 0 ? hold : hold + 2 * failover + 10L * writes;
        String until = writes == 0 ? "" : " until " + writes + " writes within " + longest + "ms";
        String line = services == null
                ? fault.line(node, other(node), failover, choices)
                : fault.line(namesTwo(fault) ? node : services, services, failover, choices);
        lines.add(start + " +" + hold + "ms" + trigger + until + (trigger.isEmpty() && until.isEmpty() ? " " : ": ")
                + line);
        drawn.add(fault);
        length += hold;
        return new Step(fault, node, hold, longest);
    }

    /** The services that a fault hits in place of its node, or of the other end of its link; null if it hits none. */
    private @Nullable String services(FaultTemplate fault) {
        List<String> all = targets.services();
        boolean isOnLink = fault.text().contains(">{other}");
        if (all.isEmpty()
                || !(isOnLink || fault.removesOne())
                || choices.leastTried(isOnLink ? "link to" : "fault at", List.of("node", "service"), isOnLink ? 2 : 0.5)
                        .equals("node")) {
            return null;
        }
        // A node that reaches one member of its coordinator misses nothing.
        return isOnLink || choices.chance(0.5) ? String.join(",", all) : choices.any(all);
    }
}
