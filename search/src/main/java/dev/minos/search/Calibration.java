package dev.minos.search;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.search.finding.FinishedEpisode;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.Observation;
import dev.minos.search.generate.Observation.Failover;
import dev.minos.search.generate.Observation.Pace;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.strategy.Measurements;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.strategy.TimeoutTrial;
import dev.minos.system.internal.spi.TraitNames;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures the store while a search runs. It has the two strategies that serve only that purpose, and updates the
 * {@link StoreProfile} after every start and episode. It belongs to one thread at a time.
 */
final class Calibration {
    private final SearchedSystem system;
    private final Scope scope;
    private final FailoverProbe probe;
    private final TimeoutTrial trial;
    private StoreProfile profile;

    /**
     * The least times that an episode allows the store, in milliseconds.
     *
     * @param response for a response to a client
     * @param recovery for serving again after a fault
     */
    record Patience(long response, long recovery) {}

    /** @param failover the time that an earlier search has measured; 0 if there was none */
    Calibration(SearchedSystem system, Scope scope, long failover) {
        this.system = system;
        this.scope = scope;
        this.probe = new FailoverProbe(system, scope);
        Duration declared = system.electionTimeout().orElse(Duration.ZERO);
        this.trial = new TimeoutTrial(declared.toMillis(), system.tick().toMillis());
        this.profile = StoreProfile.assumed(failover, 0, Millis.LEAST_MARGIN);
    }

    List<Strategy> strategies() {
        return List.of(probe, trial);
    }

    StoreProfile profile() {
        return profile;
    }

    /** Returns the election timeout for the next cluster in milliseconds, or 0 for the store's own. */
    long timeout() {
        return system.takesElectionTimeout() && profile.start() > 0 ? trial.timeout(profile) : 0;
    }

    boolean isProbeDue(DrawContext context) {
        return probe.isDue(context);
    }

    boolean isFirstProbeDue(DrawContext context) {
        return probe.isDue(context) && !probe.hasEnded();
    }

    boolean isTrialDue(DrawContext context) {
        return trial.isDue(context);
    }

    Patience patience(Handling handling) {
        boolean isProbe = handling.measures() == Handling.Measures.FAILOVER;
        Duration promised = TraitNames.recoverWithin(system.capabilities());
        return new Patience(
                Math.max(profile.clientTimeout(), probe.clientTimeout(isProbe)),
                promised == null ? 0 : promised.toMillis());
    }

    void started(ClusterUse use, StoreProfile.Start start) {
        // A single node starts sooner than the clusters for which the profile stands.
        if (!use.isOfOneNode() || system.sizes().size() == 1) {
            profile = profile.after(start);
        }
    }

    /** The election timeout of the cluster may be why an episode could not run. */
    void couldNotRun(ClusterUse use) {
        profile = trial.tried(use.timeout, false, profile);
    }

    /** @param gap why it tested too little for its kind; null if it tested enough */
    void ended(ClusterUse use, FinishedEpisode finished, @Nullable String gap) {
        PlannedEpisode episode = finished.episode();
        List<Long> changes = Measurements.changes(finished.events());
        boolean hasPassed = finished.result().conclusion() == Conclusion.EXPECTED && gap == null;
        Observation seen = observe(use, finished, gap);
        seen = probe.measure(episode.drawn().draft(), finished.result(), changes, profile, seen);
        if (use.timeout != profile.timeout()) {
            seen = seen.withElection(0)
                    .withFailover(new Failover(0, 0, seen.failover().isAbsent()));
        }
        profile = profile.after(seen);
        // One election may be due to the start of the cluster, so the trial is then repeated.
        boolean isTrial = episode.handling().measures() == Handling.Measures.TIMEOUT;
        if (isTrial && (!hasPassed || changes.size() != 1 || use.episodes > 0)) {
            profile = trial.tried(use.timeout, hasPassed && changes.isEmpty(), profile);
        }
    }

    private Observation observe(ClusterUse use, FinishedEpisode finished, @Nullable String gap) {
        RunResult result = finished.result();
        List<Long> changes = Measurements.changes(finished.events());
        long restart = Measurements.restart(finished.events());
        boolean hasPassed = result.conclusion() == Conclusion.EXPECTED && gap == null;
        long check =
                hasPassed && finished.episode().fitted().breaks() && use.owner == null ? finished.checkMillis() : 0;
        boolean wasOverloaded = result.verdict().isUnknownFromOverload();
        boolean isUsual = use.settings != null && !use.settings.isRelaxed();
        long election = isUsual ? trial.plausible(Measurements.election(result.windows(), changes)) : 0;
        if (finished.episode().aimsAtElections()) {
            Pace pace =
                    gap != null && result.conclusion() != Conclusion.VIOLATED ? Pace.CHAIN_TOO_FAST : Pace.CHAIN_SUITED;
            return new Observation(restart, check, election, Failover.UNSEEN, pace, wasOverloaded);
        }
        Pace pace = Measurements.traffic(result);
        Failover failover = pace == Pace.TOO_FEW_WRITES
                ? Failover.UNSEEN
                : Measurements.failover(
                        result, scope.repertoire().reportsLeader() ? changes : null, profile, probe.longest);
        Observation seen = new Observation(restart, check, election, failover, pace, wasOverloaded);
        return election > 0 && !profile.after(seen).knowsFailover()
                ? seen.withFailover(StoreProfile.failoverAfter(election))
                : seen;
    }
}
