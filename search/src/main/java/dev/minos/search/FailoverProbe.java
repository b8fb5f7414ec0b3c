package dev.minos.search;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.Observation;
import dev.minos.search.generate.Observation.Failover;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import dev.minos.search.strategy.Measurements;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the failover time. The probe removes the leader, or each node in turn, until the others acknowledge writes.
 * It then removes a node for longer than a claimed staleness bound, which no other fault outlasts. Times are in
 * milliseconds.
 */
final class FailoverProbe implements Strategy.First {
    /**
     * The wait for a store that is known to elect a leader within seconds. Any other may wait for a lease to end, and
     * gets {@link #LONGEST_FAILOVER}.
     */
    private static final long LONGEST_ELECTION = 20_000;

    private static final long LONGEST_FAILOVER = 120_000;
    private static final long LONGEST_BOUND = 30_000;
    private static final long IMPATIENT_WAIT = 12_000;
    private static final long UNSEEN_FAILOVER = 10_000;
    private static final int NODES_WITHOUT_LEADER = 3;
    private static final int WRITES = 30;

    private static final Handling HANDLING = Handling.USUAL.measuring(Handling.Measures.FAILOVER);

    final long longest;
    private final SearchedSystem system;
    private final Scope scope;

    /**
     * True if writes went on while the leader, or each node, was away. A measurement must then wait for a new leader.
     */
    private boolean leaderLingers;

    /** The number of nodes that stopped serving as soon as they were removed, while the others went on. */
    private int dispensable;

    private boolean hasEnded;
    private int probes;
    private int drops;
    private long untestedBound;
    private boolean needsPatientClients;
    private @Nullable Draft measuring;

    FailoverProbe(SearchedSystem system, Scope scope) {
        this.system = system;
        this.scope = scope;
        boolean isQuick = system.carriesMessages()
                || !system.promises().failsOver()
                || system.promises().tolerates() == 0
                || system.electionTimeout().map(own -> own.toSeconds() < 5).orElse(system.takesElectionTimeout());
        longest = isQuick ? LONGEST_ELECTION : LONGEST_FAILOVER;
    }

    /** Returns whether a measurement is running, or still has to run on such a cluster. */
    boolean isPending(DrawContext context) {
        Repertoire offered = context.repertoire();
        int nodes = context.size();
        if (offered.reportsLeader() && hasEnded && context.profile().knowsFailover()) {
            // Another episode has shown the failover that the measurement missed.
            return false;
        }
        int needed = offered.reportsLeader() ? 1 : context.profile().knowsFailover() ? NODES_WITHOUT_LEADER : nodes;
        boolean canRemove = offered.removal() != null && (!offered.carriesMessages() || context.aimsAtBusiest());
        return measuring != null || (canRemove && offered.failsOver() && scope.hasSpare(nodes) && probes < needed);
    }

    /** Returns whether a measurement has run to its end, with or without a result. */
    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public String name() {
        return "failover-probe";
    }

    @Override
    public boolean isDue(DrawContext context) {
        if (measuring != null || context.size() != system.sizes().get(0)) {
            return false;
        }
        FaultTemplate removal = context.repertoire().removal();
        // A node that is down serves no stale read.
        return isPending(context)
                ? !context.cluster().hasShortenedTimeouts()
                : removal != null && !removal.kind().impact().restartsNodes() && untestedBound > context.failover();
    }

    @Override
    public Draft draw(DrawContext context) {
        boolean measures = isPending(context);
        int node = measures ? probes++ % context.size() : 0;
        String target = node == 0 && context.aimsAtBusiest()
                ? Alias.BUSIEST
                : context.nodes().get(node);
        Fault away = context.aim(Objects.requireNonNull(context.repertoire().removal()), target);
        boolean isPatient = clientTimeout(true) > 0 || context.profile().clientTimeout() > 0 || leaderLingers;
        long hold = leaderLingers ? UNSEEN_FAILOVER : Millis.USUAL_FAILOVER;
        List<Plan.Step> steps = List.of(When.then(0).inject(away, hold, WRITES, isPatient ? longest : IMPATIENT_WAIT));
        if (!measures) {
            hold = untestedBound + context.failover() + Millis.PATIENT_CLIENT;
            untestedBound = 0;
            steps = List.of(When.then(0).inject(away, hold, WRITES, hold + longest));
        } else if (leaderLingers && context.repertoire().reportsLeader()) {
            // A step cannot end at an event, so a second step with the same fault takes over at the election.
            When elected = When.instead(0).on(Trigger.Event.NEW_LEADER, 0, longest);
            steps = List.of(
                    When.then(0).inject(away, longest), elected.inject(away, Millis.USUAL_FAILOVER, WRITES, longest));
        }
        Draft draft = new Draft(
                TrafficProfile.IMPATIENT, steps, List.of(context.repertoire().mainWorkload()), HANDLING);
        measuring = measures ? draft : null;
        return draft;
    }

    /**
     * Returns the timeout of patient clients if they are needed, and otherwise 0. A lease takes seconds to end, so
     * impatient clients would only overload the store with new connections.
     */
    long clientTimeout(boolean isProbe) {
        boolean mayHaveLease = longest == LONGEST_FAILOVER
                && (leaderLingers || !system.services().isEmpty());
        return needsPatientClients || (isProbe && mayHaveLease) ? Millis.PATIENT_CLIENT : 0;
    }

    @Override
    public void dropped(Draft own) {
        measuring = null;
        probes = drops++ < SearchRecord.MAX_FAILURES_IN_A_ROW ? 0 : probes;
    }

    /**
     * Adds the probe's measurements to the observation of an episode, and decides whether the probe must be repeated.
     */
    Observation measure(Draft draft, RunResult result, List<Long> changes, StoreProfile before, Observation usual) {
        StoreProfile after = before.after(usual);
        boolean wasStarved = !after.knowsFailover() && after.clientTimeout() > before.clientTimeout();
        probes = wasStarved ? 0 : probes;
        if (!draft.equals(measuring)) {
            return usual;
        }
        measuring = null;
        hasEnded = true;
        Workload workload = result.scenario().workload();
        untestedBound = workload.readModes().stream()
                .filter(any -> workload.kind().isOfRegisters())
                .flatMap(mode -> Stream.ofNullable(workload.stalenessBound(mode)))
                .mapToLong(Duration::toMillis)
                .filter(bound -> bound <= LONGEST_BOUND)
                .reduce(0, Math::max);
        Window first = result.windows().isEmpty() ? null : result.windows().get(0);
        long stall = first == null ? 0 : first.recovery().stallNanos() / 1_000_000;
        long length = first == null ? 0 : (first.toNanos() - first.fromNanos()) / 1_000_000;
        // Without a reported leader, only the stall shows an election, and the loss of the leader causes the longest
        // stall.
        Observation seen = changes.isEmpty() ? usual.withElection(stall < Millis.LEAST_FAILOVER ? 0 : stall) : usual;
        boolean wasImpatient = workload.timeout().toMillis() < Millis.PATIENT_CLIENT;
        boolean wasUnserved = length >= IMPATIENT_WAIT && stall > IMPATIENT_WAIT / 2;
        boolean hidesLeader = !scope.repertoire().reportsLeader() && !system.carriesMessages();
        if (wasImpatient && wasUnserved && !after.knowsFailover()) {
            needsPatientClients = true;
            probes = 0;
            return seen.withElection(0).withFailover(Failover.UNSEEN);
        } else if (!wasStarved && changes.isEmpty() && after.failsOver() && scope.needsFailover() && !leaderLingers) {
            leaderLingers = true;
            probes = 0;
        } else if (!wasStarved && !after.knowsFailover() && after.failsOver() && hidesLeader) {
            return measureWithoutStall(result, length, seen);
        }
        return seen;
    }

    /**
     * Measures a store whose writes did not stall. Only a long fault distinguishes a store that needs no failover from
     * one whose lost node serves until it is replaced.
     */
    private Observation measureWithoutStall(RunResult result, long length, Observation seen) {
        Availability served = result.availability();
        if (served.share(Workload.WRITE, Availability.Scope.MINORITY).percent() < 40
                && served.share(Workload.WRITE, Availability.Scope.MAJORITY).percent() > 80) {
            dispensable++;
        }
        if (Measurements.hasFailedOver(result) || (leaderLingers && result.conclusion() == Conclusion.VIOLATED)) {
            return seen.withFailover(Math.max(Millis.LEAST_FAILOVER, length * 2 / 3));
        } else if (!leaderLingers && probes >= result.scenario().nodes()) {
            leaderLingers = true;
            // If all nodes have behaved alike, one more probe suffices.
            probes = dispensable >= probes ? probes - 1 : 0;
        } else if (probes >= result.scenario().nodes()) {
            // The store needs no failover, so faults have nothing to outlast.
            return seen.withFailover(Millis.USUAL_FAILOVER / 2);
        }
        return seen;
    }
}
