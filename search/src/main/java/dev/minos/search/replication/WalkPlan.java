package dev.minos.search.replication;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.scenario.internal.judge.service.MajorityHealth;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.FaultTemplate.Shape;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Draws the steps of one {@link Walk}. Each takes a random minority away, and gives the previous one back at the same moment.
 * It ends after some acknowledged writes, at an election, or at a random time. A cluster that can spare no node heals
 * between the steps instead, and so does one whose members change. Times are in milliseconds. It is used once, by one thread.
 */
final class WalkPlan {
    /** The responses that were on their way when a fault struck have arrived after this time, and the links' delay. */
    private static final long DRAINED = 50;
    /** A step goes on for up to so long after its first write, so a node may miss more than a snapshot interval. */
    private static final long MOST_WRITING = 1_000;

    /** A step strikes at most so long after a new member has begun to catch up, so that it has not finished. */
    private static final long AMID_CATCH_UP = 50;

    private static final int FEW_WRITES = 10;
    private static final int STEPS_DURING_A_JOIN = 2;
    /** The part of the steps that an option such as haste changes. */
    private static final double NOW_AND_THEN = 0.3;

    private static final Set<Event> OF_LEADER = Set.of(Event.WRITE, Event.NEW_LEADER);

    private final DrawContext context;
    private final Choices choices;
    private final WalkFaults faults;
    private final List<String> services;
    private final boolean isHasty;
    private final boolean losesMajority;
    private final boolean followsLeader;
    private final int spare;
    private final long election;
    /** A store that owes service and does not give it is waited for until that is a violation. */
    private final long patience;

    private final List<Plan.Step> steps = new ArrayList<>();
    /** True if the previous step has killed or restarted a node, which needs time to start. */
    private boolean wasDown;

    /** What the store must do under the faults of a step. */
    private enum Service {
        OWED,
        /** A held link, for example, may leave no majority, and a change of the members gives the store more time. */
        POSSIBLE,
        IMPOSSIBLE
    }

    /**
     * @param together these strike at the same moment, at which the previous step ends
     * @param later these may take their time, such as the removal of a member
     */
    private record Step(List<Fault> together, List<Fault> later, boolean takesLeader, Service service) {}

    /** @param isAmidReturn whether the step strikes while a node returns. That node then stands in for the leader */
    private record Start(When when, boolean isAmidReturn) {
        Start(When when) {
            this(when, false);
        }
    }

    WalkPlan(DrawContext context) {
        this.context = context;
        choices = context.choices();
        faults = new WalkFaults(context);
        services = context.repertoire().removal() != null && faults.uses("services")
                ? context.facts().services()
                : List.of();
        isHasty = faults.uses("haste");
        losesMajority = Walk.sparesNodes(context) && faults.uses("no majority");
        followsLeader = Walk.followsLeader(context);
        int nodes = context.size();
        spare = Walk.sparesNodes(context)
                ? Math.min(
                        (nodes - 1) / 2, nodes - context.repertoire().promises().quorum(nodes))
                : 1;
        election = context.profile().election() * (context.cluster().isRelaxed() ? 2 : 1);
        long starting = faults.restartsNodes() ? MajorityHealth.STARTING_NANOS / 1_000_000 : 0;
        patience = starting + context.recovery() + 2 * Millis.BEYOND_A_STALL;
    }

    /** @param most at least three steps */
    List<Plan.Step> draw(int most) {
        // A change of the members comes in the first half, and the walk ends with the join.
        int places = Math.min((most + 1) / 2, most - STEPS_DURING_A_JOIN);
        int change = faults.changesMembers()
                ? choices.any(IntStream.range(0, places).boxed().toList())
                : most;
        int count = faults.changesMembers() ? change + 1 + STEPS_DURING_A_JOIN : most;
        Start start = new Start(followsLeader ? When.then(0).on(Event.WRITE, 0, patience) : When.then(0));
        for (int number = 0; number < count; number++) {
            When when = start.when;
            if (number == change) {
                start = new Start(changeMembers(when), true);
                continue;
            }
            boolean isLast = number == count - 1;
            Step step = step(start.isAmidReturn, number > change, isLast);
            if (step.together.isEmpty() && step.later.isEmpty()) {
                continue;
            }
            if (!Walk.sparesNodes(context) || number > change) {
                add(when, step, briefly(), 0);
                start = new Start(context.afterWrites(0, context.profile().margin()));
            } else if (isLast) {
                // What the walk has left behind is only tested once a leader has built on it.
                add(when, step, step.takesLeader ? election : DRAINED, FEW_WRITES);
            } else {
                start = end(
                        step,
                        when.trigger() != null
                                && OF_LEADER.contains(when.trigger().event()));
                add(when, step, start.when.latest() + election, 0);
                wasDown = step.together.stream()
                        .anyMatch(fault -> FaultKind.of(fault).impact().restartsNodes());
            }
        }
        return steps;
    }

    private long briefly() {
        return choices.between(context.failover() / 8.0, 2.0 * context.failover());
    }

    /**
     * Adds the steps that replace a member while it is away, or while another node is. Returns the start of the next
     * step.
     */
    private When changeMembers(When start) {
        String member = choices.any(context.nodes());
        List<String> away = choices.chance(0.5) ? List.of(member) : minority(spare, choices.chance(0.5));
        long hold = election + briefly();
        // The next restart must be that of the member.
        Optional<Fault> absence = faults.wayWithoutRestart().map(way -> faults.removal(way, away));
        absence.ifPresent(fault -> steps.add(start.inject(fault, hold)));
        steps.add((absence.isPresent() ? When.with(1) : start).inject(faults.atMember(member), hold));
        return amidJoin(member);
    }

    /**
     * Returns the start of a step that strikes while a member joins. A removal may take seconds, so times count from
     * the member's restart. Only on a bad link is a catch-up long enough to strike.
     */
    private When amidJoin(String member) {
        List<Fault> links = faults.linksOfJoin(member);
        if (links.isEmpty()) {
            return When.with(0).onOrAnyway(Event.RESTART, whileStarting(), patience);
        }
        long joining = 2 * (context.profile().restart() + context.failover());
        When when = When.with(0).onOrAnyway(Event.RESTART, 0, patience);
        for (Fault link : links) {
            steps.add(when.inject(link, joining));
            when = When.with(0);
        }
        return when.onOrAnyway(Event.CATCH_UP, choices.between(1, AMID_CATCH_UP), 2 * joining);
    }

    /**
     * Returns a delay that ends late in a node's start. A process that has only just been started has not touched its
     * files yet.
     */
    private long whileStarting() {
        long restart = context.profile().restart();
        return choices.between(1 + restart / 2.0, 1.0 + restart);
    }

    /** @param isJoining whether a member joins, so that the links have their faults already */
    private Step step(boolean isAmidReturn, boolean isJoining, boolean isLast) {
        boolean takesLeader = Walk.awaitsFirstElection(context) || choices.chance(0.5);
        // A node that is only cut off again while it returns goes on where it was.
        boolean prefersCrash = isAmidReturn && takesLeader;
        int count = losesMajority && !isLast && !isJoining && choices.chance(NOW_AND_THEN / 2)
                ? spare + 1
                : spare > 1 && choices.chance(NOW_AND_THEN) ? spare - 1 : spare;
        List<String> away = minority(count, takesLeader);
        Optional<Fault> further = !faults.takesNodesAway() || choices.chance(NOW_AND_THEN)
                ? faults.other(away.get(0), isLast)
                : Optional.empty();
        List<Fault> together = new ArrayList<>();
        List<Fault> later = new ArrayList<>(further.stream().toList());
        boolean isOwed = false;
        if (!services.isEmpty() && choices.chance(NOW_AND_THEN)) {
            together.add(faults.atServices(services, away.get(0)));
        } else if (further.filter(WalkFaults::removesNodes).isPresent()) {
            // Beside a minority, it would seldom leave a majority.
            together.add(later.remove(0));
        } else if (faults.takesNodesAway()) {
            // A leader that only hears nothing may go on sending heartbeats.
            FaultTemplate way =
                    faults.way(one -> prefersCrash ? one.effect().restarts() : !isLast || one.shape() != Shape.TO_NODE);
            together.add(faults.removal(way, away));
            isOwed = way.shape() != Shape.TO_NODE;
        }
        List<Fault> links = isLast || isJoining ? List.of() : faults.nextLinks();
        together.addAll(links);
        faults.slowLinks().filter(any -> !isJoining).ifPresent(together::add);
        Service service = count > spare
                ? Service.IMPOSSIBLE
                : isOwed && links.isEmpty() && later.isEmpty() && !faults.changesMembers()
                        ? Service.OWED
                        : Service.POSSIBLE;
        return new Step(together, later, takesLeader && isOwed, service);
    }

    /** Returns random nodes to take away. Without a reported leader, the first node stands for the leader. */
    private List<String> minority(int count, boolean takesLeader) {
        List<String> rest = new ArrayList<>(context.nodes());
        if (followsLeader) {
            IntStream.range(0, rest.size()).forEach(i -> rest.set(i, i == 0 ? Alias.IT : Alias.other(i)));
        } else if (takesLeader && count == 1 && context.size() > 1 && context.aimsAtBusiest()) {
            return List.of(Alias.BUSIEST);
        }
        List<String> away = new ArrayList<>();
        if (context.repertoire().reportsLeader() && rest.size() > 1) {
            String leader = rest.remove(0);
            away.addAll(takesLeader ? List.of(leader) : List.of());
        }
        while (away.size() < count) {
            String node = choices.any(rest);
            rest.remove(node);
            away.add(node);
        }
        return away;
    }

    /** @param knowsLeader whether the step began at an event, whose node is the leader */
    private Start end(Step step, boolean knowsLeader) {
        long soon = choices.between(election / 4.0, 2.0 * election);
        if (step.service == Service.IMPOSSIBLE) {
            return new Start(When.instead(soon));
        } else if (isHasty && choices.chance(NOW_AND_THEN)) {
            return choices.chance(0.5) ? new Start(When.instead(soon)) : new Start(amidReturn(soon), true);
        }
        return new Start(afterProgress(step, knowsLeader));
    }

    /** Returns a start after some acknowledged writes, or at an election. */
    private When afterProgress(Step step, boolean knowsLeader) {
        if (!followsLeader) {
            // Writes may go on at the old leader, or in other shards.
            return When.instead(choices.between(election / 4.0, 1.5 * election))
                    .on(Event.WRITE, String.valueOf(FEW_WRITES), 0, patience(step));
        }
        if (step.takesLeader && knowsLeader && (Walk.awaitsFirstElection(context) || choices.chance(0.5))) {
            long delay = choices.chance(0.5) ? 0 : choices.between(election / 20.0, (double) election);
            return When.instead(0)
                    .onOrAnyway(
                            Event.NEW_LEADER, delay, Walk.awaitsFirstElection(context) ? patience : usualWait(step));
        }
        When drained = When.instead(DRAINED + 3 * faults.delay);
        long writing = choices.between(MOST_WRITING / 200.0, (double) MOST_WRITING);
        return step.service == Service.OWED
                ? drained.on(Event.WRITE, writing, patience)
                : drained.onOrAnyway(Event.WRITE, writing, patience(step));
    }

    /** Returns a start while a node that was away starts, catches up, or receives a snapshot. */
    private When amidReturn(long latest) {
        List<Event> events = new ArrayList<>(List.of(Event.CATCH_UP));
        events.addAll(wasDown ? List.of(Event.RESTART) : List.of());
        events.addAll(context.cluster().snapshotsOften() ? List.of(Event.SNAPSHOT) : List.of());
        Event event =
                choices.any(Choices.preferring(events, context.repertoire().events()::contains));
        long delay = event == Event.RESTART ? whileStarting() : choices.between(1, election / 2.0);
        return When.instead(0)
                .onOrAnyway(event, delay, latest + (wasDown ? context.profile().restart() : 0));
    }

    /**
     * Returns how long a step waits for service. A store that may have no majority gets only the time that it would
     * need with one.
     */
    private long patience(Step step) {
        return step.service == Service.OWED ? patience : usualWait(step);
    }

    private long usualWait(Step step) {
        return (step.takesLeader ? 4 : 2) * context.failover()
                + (wasDown ? context.profile().restart() : 0);
    }

    /** Adds the faults of a step to the plan. A step with a delay does not hold up the end of the previous one. */
    private void add(When start, Step step, long hold, int writes) {
        When when = start;
        for (Fault fault : step.together) {
            steps.add(when.inject(fault, hold, writes, hold + patience(step)));
            when = When.with(0);
        }
        for (Fault fault : step.later) {
            steps.add((step.together.isEmpty() ? start : When.with(1)).inject(fault, hold));
        }
    }
}
