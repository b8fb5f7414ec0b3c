package dev.minos.search;

import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import java.util.Optional;

/** Decides whether a job keeps its cluster for its next episode, and which it gets otherwise. It belongs to one thread at a time. */
record ClusterPicker(
        Generator generator,
        Calibration calibration,
        Strategies strategies,
        Scheduler scheduler,
        StrategyPicker picker) {
    /**
     * How far the search has got.
     *
     * @param hasRandomFaults whether an episode other than a measurement or a repetition has been drawn
     * @param awaitsRepeat whether the scenario of an earlier finding has yet to run
     */
    record Stage(boolean hasRandomFaults, boolean awaitsRepeat) {}

    /** Updates the job's use, and returns its settings. */
    ClusterSettings choose(long number, ClusterUse use, DrawContext shipped, Stage stage) {
        Optional<Strategy> sole = strategies.sole();
        if (sole.isPresent()) {
            return stage.awaitsRepeat ? use.begin(shipped.cluster(), 0) : use.giveTo(sole.get());
        }
        Strategy owner = use.owner;
        if (owner != null && keepsItsTurn(owner, use)) {
            return use.giveTo(owner);
        }
        ClusterSettings old = use.settings;
        if (owner == null && old != null && isKept(old, use, stage)) {
            return old;
        }
        long timeout = calibration.timeout();
        if (calibration.isProbeDue(shipped)
                || (!stage.hasRandomFaults && timeout == 0 && strategies.owesBursts(shipped))) {
            return use.begin(shipped.cluster(), 0);
        }
        Optional<Strategy> due = stage.hasRandomFaults && !stage.awaitsRepeat ? dueOwner() : Optional.empty();
        if (due.isPresent()) {
            return use.giveTo(due.get());
        }
        return use.begin(picker.cluster(number, use, timeout, calibration.profile()), timeout);
    }

    private Optional<Strategy> dueOwner() {
        return picker.dueOwner(calibration.timeout(), calibration.profile());
    }

    private boolean keepsItsTurn(Strategy owner, ClusterUse use) {
        return !owner.isExhausted()
                && (dueOwner().equals(Optional.of(owner))
                        || scheduler.isOwedTime(owner)
                        || use.millis
                                < Share.OWN_TURN_PER_START
                                        * calibration.profile().start());
    }

    private boolean isKept(ClusterSettings old, ClusterUse use, Stage stage) {
        DrawContext context = generator.context(old, calibration.profile());
        Repertoire repertoire = generator.repertoire();
        // The first cluster also takes the first random faults, so that they wait for no second start.
        boolean canOpen = !stage.hasRandomFaults && !context.faults().isEmpty();
        boolean isWanted = strategies.all().stream().anyMatch(one -> scheduler.isUrgent(one, context, use.episodes));
        boolean isNeeded = use.episodes == 0
                || canOpen
                || isWanted
                || calibration.isProbeDue(context)
                || strategies.owesBursts(context);
        boolean lacksMeans = context.faults().isEmpty() && !repertoire.faults().isEmpty();
        boolean isUsedUp = lacksMeans
                || use.isUsedUp(calibration.profile(), repertoire.sizes().size() > 1);
        return (use.timeout == 0 && isNeeded) || (use.timeout == calibration.timeout() && !isUsedUp);
    }
}
