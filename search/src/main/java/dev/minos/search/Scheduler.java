package dev.minos.search;

import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Runs the strategy that is furthest below its {@linkplain Strategy#share share}. The time of each episode is credited to
 * all strategies by their present shares, and charged to its author. An episode that does not pass, or does not reach its
 * situation, halves the author's share until one does. It belongs to one thread.
 */
final class Scheduler {
    /** This time is charged until an episode has ended, so that other jobs turn to other strategies. */
    private static final long ASSUMED_MILLIS = 3_000;

    /** This time is credited at the start, so that the largest shares go first. */
    private static final long ADVANCE_MILLIS = 15_000;

    private static final int MOST_HALVINGS = 3;

    private final Map<Strategy, Account> accounts = new LinkedHashMap<>();
    private long uncredited = ADVANCE_MILLIS;

    private static final class Account {
        double owed;
        int halvings;
    }

    /** The order of the strategies breaks ties. */
    Scheduler(List<Strategy> strategies) {
        strategies.forEach(strategy -> accounts.put(strategy, new Account()));
    }

    /** Shares out the time since the last call, also to strategies that wait for another cluster. */
    void credit(ToDoubleFunction<Strategy> share) {
        if (uncredited == 0) {
            return;
        }
        Map<Account, Double> shares = new LinkedHashMap<>();
        accounts.forEach(
                (strategy, account) -> shares.put(account, share.applyAsDouble(strategy) / (1 << account.halvings)));
        double withFaults = accounts.keySet().stream()
                .filter(one -> one.traits().injectsFaults())
                .mapToDouble(one -> shares.getOrDefault(account(one), 0.0))
                .sum();
        accounts.keySet().stream()
                .filter(one -> !one.traits().injectsFaults())
                .forEach(one -> shares.merge(account(one), Share.MOST_WITHOUT_FAULTS * withFaults, Math::min));
        double total = shares.values().stream().mapToDouble(one -> one).sum();
        shares.forEach((account, own) -> account.owed += own == 0 ? 0 : uncredited * own / total);
        uncredited = 0;
    }

    /** Returns the strategy whose turn it is. */
    Optional<Strategy> first(Predicate<Strategy> canRun) {
        return accounts.keySet().stream()
                .sorted(Comparator.comparingDouble(one -> -(one.goesFirst() ? Double.MAX_VALUE : account(one).owed)))
                .filter(canRun)
                .findFirst();
    }

    boolean isOwedTime(Strategy strategy) {
        return account(strategy).owed > 0;
    }

    void began(Strategy author) {
        charge(author, ASSUMED_MILLIS);
    }

    /** @param wasOverloaded whether the machine, and not the strategy, is to blame if it has no verdict */
    void ended(Strategy author, Strategy.Outcome outcome, boolean wasOverloaded) {
        for (Strategy strategy : accounts.keySet()) {
            strategy.learn(outcome);
        }

        charge(author, outcome.took().toMillis() - ASSUMED_MILLIS);
        if (author.ended(outcome) && outcome.hasPassed()) {
            account(author).halvings = 0;
        } else if (!wasOverloaded) {
            missed(author);
        }
    }

    /** An episode that did not fit the store, or could not run, is a miss too. */
    void missed(Strategy author) {
        account(author).halvings = Math.min(MOST_HALVINGS, account(author).halvings + 1);
    }

    /** Returns whether the strategy's share is halved, because its last episode failed or missed its situation. */
    boolean isHeldBack(Strategy strategy) {
        return account(strategy).halvings > 0;
    }

    /** Returns whether the strategy goes before others on a cluster that has run so many episodes. */
    boolean isUrgent(Strategy strategy, DrawContext context, int episodes) {
        return strategy.isUrgent(context, episodes) && strategy.share(context) > 0 && !isHeldBack(strategy);
    }

    private void charge(Strategy author, long millis) {
        account(author).owed -= millis;
        uncredited += author.goesFirst() ? 0 : millis;
    }

    private Account account(Strategy strategy) {
        return Objects.requireNonNull(accounts.get(strategy));
    }
}
