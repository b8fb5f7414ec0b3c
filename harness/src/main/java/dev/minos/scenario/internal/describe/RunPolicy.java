package dev.minos.scenario.internal.describe;

import dev.minos.scenario.Scenario;

/**
 * Every way in which an episode of a search, a run with random faults, a run in rounds or an endless run is executed and judged
 * differently from a plain written scenario. Other classes ask for a difference by its name, and never for the kind of run.
 *
 * @param generated whether a search drew the scenario; that holds for its replays too
 * @param drawn whether the faults were drawn for this run, so that no author has checked that they can take effect
 * @param repeated whether the plan runs in several rounds
 */
public record RunPolicy(boolean generated, boolean drawn, boolean endless, boolean repeated) {
    public static final RunPolicy WRITTEN = new RunPolicy(false, false, false, false);

    public static RunPolicy of(Scenario scenario, boolean drawn) {
        return new RunPolicy(scenario.generated(), drawn, scenario.timing().endless(), scenario.rounds() > 1);
    }

    /** Returns the policy that follows from the scenario alone. */
    public static RunPolicy of(Scenario scenario) {
        return of(scenario, false);
    }

    /** Returns whether a fault that the cluster cannot take refuses the run. Otherwise it is skipped. */
    public boolean refusesUnfitFaults() {
        return !drawn;
    }

    /** Returns whether one fault that takes effect is enough, although others found no target or met nothing. */
    public boolean toleratesSkippedFaults() {
        return drawn || endless;
    }

    /**
     * Returns whether one fault that takes effect is enough, although the effect of others could not be shown. The
     * search counts none of those as tested.
     */
    public boolean toleratesUnverifiedFaults() {
        return drawn && generated;
    }

    /**
     * Returns whether the overlaps and the order of the steps must happen as planned. Only an author means something by
     * them.
     */
    public boolean holdsToPlan() {
        return !generated && !toleratesSkippedFaults();
    }

    /**
     * Returns whether the run can pass although a person has healed a fault. An endless run always has further faults.
     */
    public boolean toleratesHealingByHand() {
        return endless;
    }

    /** Returns whether a fault may end before a request is sent or a failover is over. */
    public boolean allowsBriefFaults() {
        return generated;
    }

    /**
     * Returns whether {@code recover-within} also promises service beside a slow node. Few stores do, so an author must
     * ask for it.
     */
    public boolean maySetDeadlineForSlowNodes() {
        return !generated;
    }

    /** Returns whether a signal is the run's normal end, so that what it cuts short is no failure. */
    public boolean endsBySignal() {
        return endless;
    }

    /**
     * Returns whether the faults end at a crash. The triggers of an episode or of later rounds would otherwise wait in
     * vain.
     */
    public boolean endsAtCrash() {
        return generated || repeated;
    }

    /** Returns whether the final checks stop waiting once the run has failed for certain. */
    public boolean endsAtProvenFailure() {
        return generated;
    }

    /**
     * Returns whether the warm-up waits for writes. An episode can otherwise be over before its clients have started.
     */
    public boolean waitsForFirstWrites() {
        return generated;
    }

    /**
     * Returns whether clients back off during outages, reread write-once keys between faults, and get further sessions
     * for the final reads. Other runs keep to the traffic of their scenario, on which their availability figures rest.
     */
    public boolean adaptsTraffic() {
        return generated;
    }

    /** Returns whether write-once keys are added even for a system whose scenarios have exact workloads. */
    public boolean alwaysSeeksLostWrites() {
        return drawn || generated;
    }

    /**
     * Returns whether the store must first show that it takes the scenario's values. A search has found its limits
     * already.
     */
    public boolean triesValueSize() {
        return !generated;
    }

    /**
     * Returns whether weaker guarantees are measured. With an episode's many indeterminate writes, that can take longer
     * than the episode did.
     */
    public boolean measuresModes() {
        return !generated;
    }
}
