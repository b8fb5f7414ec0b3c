package dev.minos.search.replication;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.FaultTemplate.Shape;
import dev.minos.search.generate.SearchParameters.Millis;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults of one {@link Walk}. It uses a random half of its options, as in swarm testing (Groce et al., ISSTA 2012),
 * because faults of one kind can hide the bugs of another. It belongs to one thread.
 */
final class WalkFaults {
    private static final List<FaultKind> WAYS =
            List.of(FaultKind.ISOLATE, FaultKind.CUT, FaultKind.PAUSE, FaultKind.KILL, FaultKind.UNSYNC_DROP);
    /** The chances that a held or a narrow link begins at a step, and that it lasts for another. */
    private static final double LINK_BEGINS = 0.2;

    private static final double LINK_LASTS = 0.5;
    /** Only some clusters have the disks, clocks or packets that a family needs, so it weighs more there. */
    private static final int WEIGHT_WITH_MEANS = 6;

    /** The delay of every link in milliseconds, which leaves time to strike between a message and its effect. */
    final long delay;

    private final DrawContext context;
    private final Choices choices;
    private final List<FaultTemplate> ways;
    private final List<FaultTemplate> links = new ArrayList<>();
    private final Map<FaultTemplate, Fault> lastingLinks = new LinkedHashMap<>();
    private final List<FaultTemplate> members;
    private final List<FaultTemplate> others;

    WalkFaults(DrawContext context) {
        this.context = context;
        choices = context.choices();
        List<FaultTemplate> possible = context.anytimeFaults(fault -> WAYS.contains(fault.kind())
                && Set.of(Shape.NODE, Shape.FROM_NODE, Shape.TO_NODE).contains(fault.shape()));
        // A leader that is cut off with a follower is what only a larger cluster can show.
        List<FaultKind> kinds = WAYS.stream()
                .filter(kind -> (kind == FaultKind.ISOLATE && context.size() >= 5) || uses(kind.verb()))
                .toList();
        ways = Choices.preferring(
                Choices.preferring(possible, way -> kinds.contains(way.kind())),
                way -> !Walk.awaitsFirstElection(context) || way.removesOne());
        long mostDelay = Math.min(Millis.MOST_CHAIN_DELAY, context.profile().election() / 4);
        delay = option("slow links", FaultKind.SLOW, Shape.ALL_LINKS).isEmpty()
                ? 0
                : choices.between(5, (double) mostDelay);
        links.addAll(option("held link", FaultKind.CUT, Shape.LINK));
        links.addAll(option("narrow link", FaultKind.THROTTLE, Shape.NODE));
        members = option("members", FaultTemplate::takesAMember);
        // A latent fault needs a crash of all nodes, which a cluster that lacks a member may not survive.
        List<FaultTemplate> rest = option(
                "other faults",
                fault -> !fault.takesAMember()
                        && (members.isEmpty() || !fault.kind().risk().isLatent()));
        others = rest.isEmpty() ? rest : family(rest).among(rest);
    }

    static boolean removesNodes(Fault fault) {
        Impact impact = FaultKind.of(fault).impact();
        return impact.silencesLinks() || impact == Impact.PAUSES || impact == Impact.ENDS;
    }

    boolean takesNodesAway() {
        return !ways.isEmpty();
    }

    boolean changesMembers() {
        return !members.isEmpty();
    }

    boolean restartsNodes() {
        return ways.stream().anyMatch(way -> way.effect().restarts());
    }

    /** Until an election has been timed, a walk has only the faults under which one must come. */
    boolean uses(String option) {
        return !Walk.awaitsFirstElection(context) && choices.either("walk with " + option, 1);
    }

    private List<FaultTemplate> option(String name, FaultKind kind, Shape shape) {
        return option(name, fault -> fault.kind() == kind && fault.shape() == shape);
    }

    /** A walk that can take no node away needs all its other options. */
    private List<FaultTemplate> option(String name, Predicate<FaultTemplate> test) {
        List<FaultTemplate> faults = context.anytimeFaults(test);
        return faults.isEmpty() || ways.isEmpty() || uses(name) ? faults : List.of();
    }

    private FaultFamily family(List<FaultTemplate> faults) {
        return choices.family(
                "walk family with " + new TreeSet<>(context.cluster().needs()),
                faults,
                one -> one.weight() * (one.templates().get(0).needs().isEmpty() ? 1 : WEIGHT_WITH_MEANS));
    }

    /** Draws a way to take nodes away; one that restarts them gets rarer by the time that this adds to a step. */
    FaultTemplate way(Predicate<FaultTemplate> isPreferred) {
        double ofRestarts =
                context.failover() / (context.failover() + context.profile().restart() / 2.0);
        return choices.leastTried(
                "way among " + ways.stream().map(FaultTemplate::verb).toList(),
                Choices.preferring(ways, isPreferred),
                FaultTemplate::text,
                way -> way.weight() * (way.effect().restarts() ? ofRestarts : 1));
    }

    Optional<FaultTemplate> wayWithoutRestart() {
        Predicate<FaultTemplate> keepsRunning = way -> !way.effect().restarts();
        return ways.stream().anyMatch(keepsRunning) ? Optional.of(way(keepsRunning)) : Optional.empty();
    }

    /** A minority that is cut off keeps its own links, so a follower can get entries that no majority has. */
    Fault removal(FaultTemplate way, List<String> nodes) {
        String target = String.join(",", nodes);
        boolean staysTogether = way.kind() == FaultKind.ISOLATE
                && nodes.size() > 1
                && 2 * nodes.size() < context.size()
                && !context.faults(FaultKind.PARTITION).isEmpty();
        return staysTogether ? Fault.parse("partition " + target) : context.aim(way, target);
    }

    /** A node that reaches one member of its coordinator misses nothing, so a cut hits all the services. */
    Fault atServices(List<String> services, String node) {
        String all = String.join(",", services);
        List<FaultTemplate> possible = context.faults(
                fault -> fault.removesOne() || (fault.kind() == FaultKind.CUT && fault.shape() == Shape.BOTH_WAYS));
        FaultTemplate fault = choices.fault("fault at services", possible, any -> 1);
        String struck = fault.namesTwo() ? node : choices.chance(0.5) ? all : choices.any(services);
        return fault.at(struck, all, context.failover(), choices);
    }

    Optional<Fault> slowLinks() {
        return delay == 0
                ? Optional.empty()
                : Optional.of(Fault.parse("slow all>all " + delay + "ms jitter " + delay / 2 + "ms"));
    }

    /** Returns the held and the narrow link of the next step. A link that is held for several delivers its bytes late. */
    List<Fault> nextLinks() {
        for (FaultTemplate link : links) {
            if (!choices.chance(lastingLinks.containsKey(link) ? LINK_LASTS : LINK_BEGINS)) {
                lastingLinks.remove(link);
            } else if (!lastingLinks.containsKey(link)) {
                lastingLinks.put(link, context.aim(link, choices.any(context.nodes())));
            }
        }
        return List.copyOf(lastingLinks.values());
    }

    /** Returns the faults of the links over which a member joins. */
    List<Fault> linksOfJoin(String member) {
        return Stream.concat(links.stream().map(link -> context.aim(link, member)), slowLinks().stream())
                .toList();
    }

    /** Draws a fault that removes a member or damages its files. Two of those could destroy the quorum for good. */
    Fault atMember(String member) {
        return context.aim(choices.fault("fault", members, any -> 1), member);
    }

    /** @param isLast whether no step follows. After an I/O error, a store may refuse all work until it is restarted */
    Optional<Fault> other(String node, boolean isLast) {
        Predicate<FaultTemplate> isError = fault -> fault.kind().impact() == Impact.MAY_END;
        List<FaultTemplate> faults = isLast
                ? Choices.preferring(others, isError)
                : others.stream().filter(isError.negate()).toList();
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        FaultTemplate fault = choices.fault("fault", faults, any -> 1);
        // The second node of a fault is named by its initial role, so the first must be too.
        boolean isElsewhere = fault.namesTwo() || choices.chance(0.5);
        return Optional.of(context.aim(fault, isElsewhere ? choices.any(context.nodes()) : node));
    }
}
