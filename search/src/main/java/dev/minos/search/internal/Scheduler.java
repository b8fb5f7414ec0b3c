package dev.minos.search.internal;

import dev.minos.scenario.internal.generate.Bystander;
import dev.minos.scenario.internal.generate.Chains;
import dev.minos.scenario.internal.generate.Combinations;
import dev.minos.scenario.internal.generate.Contention;
import dev.minos.scenario.internal.generate.Lag;
import dev.minos.scenario.internal.generate.Operations;
import dev.minos.scenario.internal.generate.Outages;
import dev.minos.scenario.internal.generate.SingleFaults;
import dev.minos.scenario.internal.generate.Stage;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.search.internal.crash.CrashPoints;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives each strategy its {@linkplain Strategy#share share}, and the remaining time by stride scheduling.
 * Each has a clock, which an episode
 * advances by its cost divided by the strategy's weight, and the one that is furthest behind goes next. An episode that
 * does not pass, or does not reach its situation, is a miss, and each miss in a row multiplies the cost. Belongs to one
 * thread.
 */
final class Scheduler {
    private static final double WEIGHT_OF_UNTRIED = 36;
    /** Charged until an episode has ended, so that other jobs turn to other strategies meanwhile. */
    private static final long ASSUMED_MILLIS = 3_000;

    /** A strategy may take its share of this time in advance, and so keep a cluster that was started for it. */
    private static final long ADVANCE_MILLIS = 15_000;

    private static final double MISS_FACTOR = 4;
    private static final int MOST_MISSES = 3;

    private final List<Strategy> strategies;
    private final Map<Strategy, Account> accounts = new HashMap<>();

    private static final class Account {
        double clock;
        /** Not yet on the clock, so that a change of the weight takes effect at once. */
        double cost = ASSUMED_MILLIS;

        long millis;
        int misses;
    }

    Scheduler(Operations operations, Combinations combinations, CrashPoints crashPoints) {
        strategies = List.of(
                new Outages(),
                new SingleFaults(),
                operations,
                new Lag(),
                new Bystander(),
                new Chains(),
                crashPoints,
                combinations,
                new Contention());
    }

    /** Whose turn it is, if each would get the given stage. Of equals, the first in the list goes first. */
    Strategy peek(Function<Strategy, Stage> stages) {
        Strategy behind = Collections.max(strategies, Comparator.comparingDouble(one -> owed(one, stages.apply(one))));
        return owed(behind, stages.apply(behind)) > 0
                ? behind
                : Collections.min(strategies, Comparator.comparingDouble(one -> clock(one, stages.apply(one))));
    }

    /** The milliseconds that it lacks of its share. */
    private double owed(Strategy strategy, Stage stage) {
        double share = strategy.weight(stage) > 0 ? strategy.share(stage) : 0;
        if (Double.isInfinite(share)) {
            return share;
        }
        long total =
                accounts.values().stream().mapToLong(account -> account.millis).sum();
        return account(strategy).misses < MOST_MISSES ? share * (total + ADVANCE_MILLIS) - account(strategy).millis : 0;
    }

    Strategy next(Stage stage) {
        Strategy next = peek(any -> stage);
        account(next).clock = clock(next, stage);
        account(next).cost = ASSUMED_MILLIS;
        account(next).millis += ASSUMED_MILLIS;
        return next;
    }

    /** Infinite if it cannot run there. */
    private double clock(Strategy strategy, Stage stage) {
        double usual = strategy.weight(stage);
        double raised = WEIGHT_OF_UNTRIED / (1 + account(strategy).misses);
        double weight = usual > 0 && strategy.hasUntried(stage) ? raised : usual;
        return account(strategy).clock + Math.max(1, account(strategy).cost) / weight;
    }

    /** @param author null if the episode was not scheduled */
    void ended(@Nullable Strategy author, Strategy.Outcome outcome) throws IOException {
        for (Strategy strategy : strategies) {
            strategy.learn(outcome);
        }
        if (author != null) {
            Account account = account(author);
            long millis = outcome.took().toMillis();
            charge(account, millis, author.ended(outcome) && outcome.hasPassed() ? 0 : account.misses + 1);
        }
    }

    /** Its episode did not fit the store, or could not run. */
    void failed(Strategy author) {
        charge(account(author), ASSUMED_MILLIS, account(author).misses + 1);
    }

    private static void charge(Account account, long millis, int misses) {
        account.misses = Math.min(MOST_MISSES, misses);
        account.millis += millis - ASSUMED_MILLIS;
        account.cost += millis * Math.pow(MISS_FACTOR, account.misses) - ASSUMED_MILLIS;
    }

    private Account account(Strategy strategy) {
        return accounts.computeIfAbsent(strategy, unused -> new Account());
    }
}
