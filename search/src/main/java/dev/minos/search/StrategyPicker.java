package dev.minos.search;

import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the strategy of each episode and the settings of each cluster. It belongs to one thread at a time. */
final class StrategyPicker {
    private final Generator generator;
    private final Scheduler scheduler;

    private final boolean isSharded;
    private long millis;
    private long singleMillis;

    /** The job that has had a single node last. */
    private @Nullable ClusterUse single;

    StrategyPicker(Generator generator, Scheduler scheduler, boolean isSharded) {
        this.generator = generator;
        this.scheduler = scheduler;

        this.isSharded = isSharded;
    }

    /** Returns the strategy whose turn it is, if it has clusters of its own. */
    Optional<Strategy> dueOwner(long timeout, StoreProfile profile) {
        int nodes = generator.repertoire().sizes().get(0);
        return first(one -> share(one, nodes, timeout, profile) > 0, timeout, profile)
                .filter(one -> one.ownCluster().isPresent());
    }

    /** Draws a cluster for the strategy whose turn it is. The election timeout is 0 for the store's own. */
    ClusterSettings cluster(long number, ClusterUse use, long timeout, StoreProfile profile) {
        List<Integer> sizes = generator.repertoire().sizes();
        boolean isSingleDue = !isSharded
                && sizes.indexOf(1) > 0
                && singleMillis + 2_000 + 2 * profile.start() < Share.SINGLE_NODES * millis
                && (single == null || single.equals(use) || !single.isOfOneNode());
        Optional<Strategy> ofSingle = first(
                one -> isSingleDue && one.traits().suitsOneNode() && share(one, 1, timeout, profile) > 0,
                timeout,
                profile);
        single = ofSingle.isPresent() ? use : single;
        int nodes = ofSingle.isPresent() ? 1 : sizes.get(0);
        Predicate<Strategy> canRun = one -> one.ownCluster().isEmpty() && share(one, nodes, timeout, profile) > 0;
        Strategy first = ofSingle.or(() -> first(canRun, timeout, profile)).orElseThrow();
        return generator.cluster(number, timeout, profile, requirements(first, nodes, profile));
    }

    /** Picks a strategy, a preferred one if any can run. A strategy with more to do on another cluster waits for that. */
    Strategy next(DrawContext context, long timeout, Predicate<Strategy> isPreferred) {
        int usual = generator.repertoire().sizes().get(0);
        Predicate<Strategy> suits = context.isSingleNode()
                ? one -> one.traits().suitsOneNode()
                : one -> one.share(context) >= share(one, usual, timeout, context.profile());
        Predicate<Strategy> canRun = one -> one.ownCluster().isEmpty() && one.share(context) > 0;
        Predicate<Strategy> fits = canRun.and(suits.or(Strategy::goesFirst));
        return first(isPreferred.and(canRun), timeout, context.profile())
                .or(() -> scheduler.first(fits))
                .or(() -> scheduler.first(canRun))
                .orElseThrow();
    }

    /** A scheduled episode has taken this long. */
    void spent(int nodes, Duration time) {
        millis += time.toMillis();
        singleMillis += nodes == 1 ? time.toMillis() : 0;
    }

    private Optional<Strategy> first(Predicate<Strategy> canRun, long timeout, StoreProfile profile) {
        // The shares depend on what the first episodes measure, so no time is shared out before it is needed.
        return scheduler.first(canRun.and(Strategy::goesFirst)).or(() -> {
            scheduler.credit(one -> share(one, generator.repertoire().sizes().get(0), timeout, profile));
            return scheduler.first(canRun);
        });
    }

    /** Returns the share of a strategy on a cluster that is started for it. */
    private double share(Strategy strategy, int nodes, long timeout, StoreProfile profile) {
        ClusterRequirements required = requirements(strategy, nodes, profile);
        return strategy.goesFirst() ? 0 : strategy.share(generator.preview(timeout, profile, required));
    }

    private ClusterRequirements requirements(Strategy strategy, int nodes, StoreProfile profile) {
        return strategy.requirements(generator.context(new ClusterSettings(nodes, Map.of(), Set.of()), profile));
    }
}
