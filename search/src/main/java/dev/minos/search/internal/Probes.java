package dev.minos.search.internal;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.result.Availability;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first episodes of a search, which measure the store's failover time. Belongs to one thread at a time. */
final class Probes {
    /** Of the failover time, without a reported leader. More nodes are removed only while none has mattered. */
    private static final int MEASUREMENTS = 3;

    /** A search does not wait for a longer staleness bound to pass. */
    private static final Duration LONGEST_BOUND = Duration.ofSeconds(30);

    private final SearchedSystem system;
    private final Scope scope;
    private final Pace pace;
    private final Elections elections;

    /** Whether writes went on while the leader, or each node, was away. A measurement must then wait for a new leader. */
    private boolean leaderLingers;

    /** How many nodes stopped serving at once when they were removed, while the others went on. */
    private int dispensable;

    private int probes;

    /** The longest staleness that a read mode claims, until a fault has outlasted it. */
    private Duration untestedBound = Duration.ZERO;

    Probes(SearchedSystem system, Scope scope, Pace pace, Elections elections) {
        this.system = system;
        this.scope = scope;
        this.pace = pace;
        this.elections = elections;
    }

    /** To measure the failover time, the leader is removed, or each node in turn. Null afterwards. */
    Generator.@Nullable Episode next(Generator generator, long number, ClusterSettings settings) {
        // Clients that give up too early would wait for writes in vain.
        boolean isPatient = mayHaveLease() || !pace.leastTimeout().isZero() || leaderLingers;
        Generator.Wait wait =
                new Generator.Wait(isPatient ? pace.longest() : Pace.IMPATIENT_WAIT, leaderLingers, Duration.ZERO);
        return isMeasured(settings) ? null : generator.measuring(number, settings, probes++, wait);
    }

    /** Other faults last for about a failover, in which no read could exceed a longer bound. Null if none is claimed. */
    Generator.@Nullable Episode outlasting(Generator generator, long number, ClusterSettings settings) {
        FaultTemplate removal = scope.repertoire().removal();
        // A node that is down serves no stale read.
        if (removal == null
                || removal.kind().impact().restartsNodes()
                || untestedBound.compareTo(pace.failover()) <= 0) {
            return null;
        }
        Duration least = untestedBound.plus(pace.failover()).plusSeconds(1);
        untestedBound = Duration.ZERO;
        return generator.measuring(number, settings, 0, new Generator.Wait(least.plus(pace.longest()), false, least));
    }

    boolean isMeasured(ClusterSettings settings) {
        int needed = scope.repertoire().reportsLeader() ? 1 : pace.hasMeasured() ? MEASUREMENTS : settings.nodes();
        return !scope.repertoire().failsOver() || !scope.hasSpare(settings.nodes()) || probes >= needed;
    }

    /** A store that served without each of its nodes needs no failover time to be judged by. */
    boolean servedThroughout() {
        return leaderLingers && !scope.repertoire().reportsLeader();
    }

    /**
     * A lease takes seconds to end, so impatient clients would measure no better. They would only reconnect, which can
     * overload a store that starts a process for each connection.
     */
    boolean mayHaveLease() {
        return pace.longest().equals(Generator.LONGEST_FAILOVER)
                && (leaderLingers || !system.services().isEmpty());
    }

    void beginAgain() {
        probes = 0;
    }

    /** Any episode may show that the measurement must be repeated. */
    void learn(PlannedEpisode episode, RunResult result, List<Long> changes, boolean hasPassed) {
        Duration leastTimeout = pace.leastTimeout();
        boolean isMeasuring = episode.kind() == PlannedEpisode.Kind.MEASURING;
        Workload workload = result.scenario().workload();
        if (isMeasuring && workload.kind().isOfRegisters()) {
            untestedBound = workload.readModes().stream()
                    .map(workload::stalenessBound)
                    .filter(bound -> bound != null && bound.compareTo(LONGEST_BOUND) <= 0)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }
        if (isMeasuring && pace.raiseTimeoutIfUnserved(result)) {
            probes = 0;
        } else if (!episode.aimsAtElections()) {
            pace.learn(result, scope.repertoire().reportsLeader() ? changes : null);
        }
        if (!pace.hasMeasured() && pace.leastTimeout().compareTo(leastTimeout) > 0) {
            // Measure again with clients that wait longer.
            probes = 0;
        } else if (!pace.hasMeasured() && isMeasuring && hasPassed && !changes.isEmpty()) {
            // The failover was too quick to count as a stall.
            pace.expect(elections.time(pace.failover()));
        } else if (isMeasuring && changes.isEmpty() && pace.failsOver() && scope.needsFailover() && !leaderLingers) {
            leaderLingers = true;
            probes = 0;
        } else if (isMeasuring
                && !pace.hasMeasured()
                && !scope.repertoire().reportsLeader()
                && !system.carriesMessages()) {
            measuredWithoutStall(result);
        }
    }

    /** Only a long fault tells a store that needs no failover from one whose lost node serves until it is replaced. */
    private void measuredWithoutStall(RunResult result) {
        Availability served = Availability.of(result);
        if (served.share(Workload.WRITE, Availability.Scope.MINORITY).percent() < 40
                && served.share(Workload.WRITE, Availability.Scope.MAJORITY).percent() > 80) {
            dispensable++;
        }
        if (Elections.hasFailedOver(result) || (leaderLingers && result.conclusion() == Conclusion.VIOLATED)) {
            result.windows().forEach(window -> pace.add((window.toNanos() - window.fromNanos()) / 1_000_000 * 2 / 3));
        } else if (!leaderLingers && probes >= result.scenario().nodes() && pace.failsOver()) {
            leaderLingers = true;
            // Of equal nodes, one stands for all.
            probes = dispensable >= probes ? probes - 1 : 0;
        } else if (leaderLingers && probes >= result.scenario().nodes() && pace.failsOver()) {
            // It needs no failover, so faults have nothing to outlast.
            pace.add(Generator.USUAL_FAILOVER.toMillis() / 2);
        }
    }
}
