package dev.minos.checker.txn.internal.search;

import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.Dependency;
import dev.minos.checker.txn.internal.graph.Kind;
import dev.minos.checker.txn.internal.graph.View;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the open chains of all keys that keeps a view acyclic. One thread, one use.
 *
 * <p>It keeps one topological order and repairs it. Where two chains of a key overlap in that order, one must be put first.
 * If one way closes a cycle, the other is forced; forced orders are added to a fixed point before the first guess. Guesses
 * follow the first order, the clearest first. If both ways close a cycle, the most doubtful guess that those cycles rest on
 * is reversed, and unrelated choices stay (dynamic backtracking, Ginsberg 1993). That ends, because the ranking of guesses is
 * fixed between restarts and a reversal rests only on clearer ones.
 * Cycles that rest on no guess refute the level; an order without overlaps proves it.
 */
public final class VersionSearch {
    /** The cycle that an order of two chains would close, and the choices on it. */
    private record Obstacle(List<Dependency> walk, List<Choice> choices) {}

    private static final int FIRST_RESTART = 500;

    private final Observations seen;
    private final Writes writes;
    private final Reads reads;
    private final View view;
    private final Effort effort;
    private final TopologicalOrder order;
    private final OpenChains chains;

    /** The keys whose chains may overlap. */
    private final BitSet unsettled = new BitSet();

    /** The guesses and the number of conflicts since the last restart. */
    private final List<Choice> guesses = new ArrayList<>();

    private long conflicts;
    private long conflictsPerRestart = FIRST_RESTART;
    private List<Cycle> refutation = List.of();

    /** @param view must have no cycle */
    public VersionSearch(Observations seen, View view, Effort effort) {
        this.seen = seen;
        this.view = view;
        this.effort = effort;
        writes = seen.writes();
        reads = seen.reads();
        order = new TopologicalOrder(seen, view, effort);
        chains = new OpenChains(seen, view, order, effort);
    }

    /**
     * Empty if some version order has no cycle. Otherwise one or two cycles, each of which arises from forced orders.
     *
     * @throws Effort.Exhausted if it cannot tell within its effort
     */
    public List<Cycle> refutation() {
        unsettled.set(0, seen.keys());
        boolean guessing = false;
        for (var overlaps = chains.overlaps(unsettled); !overlaps.isEmpty(); overlaps = chains.overlaps(unsettled)) {
            boolean inferred = false;
            for (OpenChains.Pair pair : overlaps) {
                if (!chains.precedes(pair.first(), pair.second()) && !chains.precedes(pair.second(), pair.first())) {
                    boolean forced = infer(pair.first(), pair.second());
                    if (!refutation.isEmpty()) {
                        return refutation;
                    }
                    if (!forced && guessing) {
                        Choice guess =
                                Choice.guess(writes.key(pair.first()), pair.first(), pair.second(), pair.margin());
                        guesses.add(guess);
                        impose(guess);
                    }
                    inferred |= forced;
                }
            }
            guessing |= !inferred;
            if (conflicts > conflictsPerRestart) {
                restart();
            }
        }
        unsettled.set(0, seen.keys());
        if (!order.isTopological() || !chains.overlaps(unsettled).isEmpty()) {
            throw new IllegalStateException("the version order that was found does not pass its own check");
        }
        return List.of();
    }

    /** After an empty {@link #refutation} of a serializable level, returns the committed transactions in a serial order. */
    public int[] serialOrder() {
        return IntStream.range(0, view.nodes())
                .map(order::nodeAt)
                .filter(node -> !view.isHelper(node) && seen.isCommitted(node))
                .toArray();
    }

    /** Drops all guesses and keeps the order that they led to. Restarts get rarer without bound, so the search ends. */
    private void restart() {
        guesses.forEach(Choice::retract);
        guesses.clear();
        chains.reestimate();
        conflicts = 0;
        conflictsPerRestart += conflictsPerRestart / 100;
    }

    /** False if both orders of the two chains are possible. */
    private boolean infer(int one, int other) {
        Obstacle forward = obstacle(one, other);
        Obstacle backward = obstacle(other, one);
        if (forward != null && backward != null) {
            backtrack(List.of(forward, backward));
        } else if (forward != null) {
            impose(Choice.forced(writes.key(one), other, one, guessesOf(List.of(forward))));
        } else if (backward != null) {
            impose(Choice.forced(writes.key(one), one, other, guessesOf(List.of(backward))));
        }
        return forward != null || backward != null;
    }

    private void backtrack(List<Obstacle> conflict) {
        conflicts++;
        List<Obstacle> latest = conflict;
        NavigableSet<Choice> blamed = guessesOf(conflict);
        for (Choice wrong = blamed.pollLast(); wrong != null; wrong = blamed.pollLast()) {
            wrong.retract();
            Obstacle reversed = obstacleToReversing(wrong);
            if (reversed == null) {
                impose(Choice.forced(wrong.key, /* earlier= */ wrong.later, /* later= */ wrong.earlier, blamed));
                return;
            }
            latest = List.of(reversed);
            blamed.addAll(guessesOf(latest));
        }
        refutation =
                latest.stream().map(obstacle -> Cycle.within(obstacle.walk())).toList();
    }

    /** Retracts the more doubtful guesses that stand in the way. Null if no obstacle remains. */
    private @Nullable Obstacle obstacleToReversing(Choice wrong) {
        while (true) {
            Obstacle obstacle = obstacle(/* earlier= */ wrong.later, /* later= */ wrong.earlier);
            Choice doubtful =
                    obstacle == null ? null : guessesOf(List.of(obstacle)).pollLast();
            if (doubtful == null || Choice.BY_DOUBT.compare(doubtful, wrong) < 0) {
                return obstacle;
            }
            doubtful.retract();
        }
    }

    private NavigableSet<Choice> guessesOf(List<Obstacle> obstacles) {
        NavigableSet<Choice> all = new TreeSet<>(Choice.BY_DOUBT);
        for (Obstacle obstacle : obstacles) {
            effort.spend(obstacle.walk().size());
            for (Choice choice : obstacle.choices()) {
                effort.spend(4 * choice.premises.size());
                all.addAll(choice.premises);
            }
        }
        return all;
    }

    /** Null if the first chain can precede the second. All new edges enter one transaction, so a cycle needs only one. */
    private @Nullable Obstacle obstacle(int earlier, int later) {
        int writer = writes.transaction(later);
        Kind kind = Kind.WW;
        TopologicalOrder.Path path = order.path(view.start(writer), chains.lastWriter(earlier));
        if (path == null) {
            kind = Kind.RW;
            path = order.path(view.commit(writer), chains.lastReaders(earlier, writer));
        }
        if (path == null) {
            return null;
        }
        List<Dependency> walk = new ArrayList<>(path.edges());
        walk.add(new Dependency(kind, view.owner(path.end()), writer, writes.key(later), true));
        return new Obstacle(walk, path.choices());
    }

    private void impose(Choice choice) {
        int writer = writes.transaction(choice.later);
        order.add(chains.lastWriter(choice.earlier), view.start(writer), Kind.WW, choice, this::unsettle);
        order.add(chains.lastReaders(choice.earlier, writer), view.commit(writer), Kind.RW, choice, this::unsettle);
    }

    private void unsettle(int moved) {
        if (view.isHelper(moved)) {
            return;
        }
        int row = view.owner(moved);
        for (int write = writes.begin(row); write < writes.end(row); write++) {
            unsettled.set(writes.key(write));
        }
        for (int read = reads.begin(row); read < reads.end(row); read++) {
            unsettled.set(reads.key(read));
        }
    }
}
