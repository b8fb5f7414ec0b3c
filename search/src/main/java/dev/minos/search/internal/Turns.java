package dev.minos.search.internal;

import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Stage;
import dev.minos.scenario.internal.generate.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the strategy of each episode and the settings of each cluster. Belongs to one thread at a time. */
final class Turns {
    /** Of a replicated store's time. A single node shows damage that replicas would repair, but nothing of replication. */
    private static final double SHARE_OF_SINGLE_NODES = 0.12;

    private final Generator generator;
    private final Scheduler scheduler;
    private final Predicate<Strategy> isWanted;
    private final boolean isSharded;
    private long millis;
    private long singleMillis;

    /** The job that has had a single node last. */
    private @Nullable ClusterUse single;

    /** @param isWanted those that go first wherever they can run */
    Turns(Generator generator, Scheduler scheduler, Predicate<Strategy> isWanted, boolean isSharded) {
        this.generator = generator;
        this.scheduler = scheduler;
        this.isWanted = isWanted;
        this.isSharded = isSharded;
    }

    /**
     * A single node if one is due, with settings that suit the strategy whose turn it is.
     *
     * @param timeout of elections, in milliseconds; 0 for the store's own
     */
    ClusterSettings cluster(long number, ClusterUse use, long timeout, Generator.Speed speed) {
        List<Integer> sizes = generator.repertoire().sizes();
        boolean isSingleDue = !isSharded
                && sizes.indexOf(1) > 0
                && singleMillis + 2_000 + 3 * speed.restart().toMillis() < SHARE_OF_SINGLE_NODES * millis
                && (single == null || single.equals(use) || !single.isOfOneNode());
        Optional<Strategy> ofSingle =
                first(one -> isSingleDue && one.suitsOneNode() && share(one, 1, timeout, speed) > 0, timeout, speed);
        if (ofSingle.isPresent()) {
            single = use;
        }
        Strategy first = ofSingle.or(() -> first(one -> share(one, sizes.get(0), timeout, speed) > 0, timeout, speed))
                .orElseThrow();
        return generator.cluster(number, timeout, speed, wish(first, ofSingle.isPresent() ? 1 : sizes.get(0), speed));
    }

    /** Charges it for an episode. One that has more to do on another cluster saves its time for that. */
    Strategy next(Stage stage, long timeout) {
        int usual = generator.repertoire().sizes().get(0);
        Predicate<Strategy> suits = stage.isSpare()
                ? Strategy::suitsOneNode
                : one -> one.share(stage) >= share(one, usual, timeout, stage.speed());
        Predicate<Strategy> canRun = one -> one.share(stage) > 0;
        Strategy next = first(canRun.and(suits.or(isWanted)), timeout, stage.speed())
                .or(() -> scheduler.first(canRun))
                .orElseThrow();
        scheduler.began(next);
        return next;
    }

    /** A scheduled episode has taken this long. */
    void spent(int nodes, Duration time) {
        millis += time.toMillis();
        singleMillis += nodes == 1 ? time.toMillis() : 0;
    }

    private Optional<Strategy> first(Predicate<Strategy> canRun, long timeout, Generator.Speed speed) {
        scheduler.credit(one -> share(one, generator.repertoire().sizes().get(0), timeout, speed));
        return scheduler.first(canRun.and(isWanted)).or(() -> scheduler.first(canRun));
    }

    /** On a cluster that is started for it. */
    private double share(Strategy strategy, int nodes, long timeout, Generator.Speed speed) {
        return strategy.share(generator.preview(timeout, speed, wish(strategy, nodes, speed)));
    }

    private ClusterSettings.Wish wish(Strategy strategy, int nodes, Generator.Speed speed) {
        return strategy.wish(generator.stage(new ClusterSettings(nodes, Map.of(), Set.of()), speed));
    }
}
