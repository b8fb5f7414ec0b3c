package dev.minos.checker.txn.internal.search;

import dev.minos.checker.txn.internal.graph.View;
import dev.minos.checker.txn.internal.observe.Groups;
import dev.minos.checker.txn.internal.observe.Ints;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Writes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/** Where the open chains, each known by its first write, lie in a topological order. One thread. */
final class OpenChains {
    /** Two chains of a key that are neighbours in the order. The first is estimated to be earlier, by {@code margin}. */
    record Pair(int first, int second, int margin) {}

    private final Observations seen;
    private final Writes writes;
    private final Groups readers;
    private final View view;
    private final TopologicalOrder order;
    private final Effort effort;
    private final int[] last;

    /** By chain, the sum of the positions at which it is expected to start and end. */
    private final int[] estimate;

    /** During {@link #overlaps}: the chains that another of their key follows, and by chain that other one. */
    private final BitSet followed = new BitSet();

    private final int[] successor;

    OpenChains(Observations seen, View view, TopologicalOrder order, Effort effort) {
        this.seen = seen;
        this.view = view;
        this.order = order;
        this.effort = effort;
        writes = seen.writes();
        readers = seen.readsByVersion();
        last = new int[writes.size()];
        for (int write = 0; write < last.length; write++) {
            last[write] = seen.isOpen(write) ? seen.endOfChain(write) : Writes.NONE;
        }
        successor = new int[last.length];
        estimate = new int[last.length];
        Arrays.setAll(estimate, write -> seen.isOpen(write) ? commit(write) + end(write) : 0);
    }

    /** Moves the estimates halfway to the current order. No guess may rest on the old ones. */
    void reestimate() {
        effort.spend(estimate.length);
        Arrays.setAll(estimate, write -> seen.isOpen(write) ? (estimate[write] + commit(write) + end(write)) / 2 : 0);
    }

    private int commit(int write) {
        return order.position(view.commit(writes.transaction(write)));
    }

    private int end(int chain) {
        int end = commit(last[chain]);
        for (int i = 0; i < readers.size(last[chain]); i++) {
            end = Math.max(end, order.position(view.start(reader(chain, i))));
        }
        return end;
    }

    /** The commit of the transaction that ends a chain. */
    Ints lastWriter(int chain) {
        return Ints.of(view.commit(writes.transaction(last[chain])));
    }

    /** The starts of the transactions, but for one, that read the end of a chain. */
    Ints lastReaders(int chain, int except) {
        Ints starts = new Ints();
        for (int i = 0; i < readers.size(last[chain]); i++) {
            if (reader(chain, i) != except) {
                starts.add(view.start(reader(chain, i)));
            }
        }
        effort.spend(starts.size());
        return starts;
    }

    private int reader(int chain, int index) {
        return seen.reads().transaction(readers.member(last[chain], index));
    }

    /** Whether all edges that put one chain before another already point forward. */
    boolean precedes(int earlier, int later) {
        int writer = writes.transaction(later);
        if (commit(last[earlier]) >= order.position(view.start(writer))) {
            return false;
        }
        int count = readers.size(last[earlier]);
        effort.spend(count);
        for (int i = 0; i < count; i++) {
            if (order.position(view.start(reader(earlier, i))) > order.position(view.commit(writer))) {
                return false;
            }
        }
        return true;
    }

    /**
     * The neighbours that overlap, the clearest first. Keys without any are removed from the set. Chains are compared in the
     * order of the history and not key by key, which would miss the processor's cache at every step.
     */
    List<Pair> overlaps(BitSet keys) {
        effort.spend(1 + seen.keys() / Long.SIZE);
        keys.stream().forEach(this::findSuccessors);
        keys.clear();
        List<Pair> pairs = new ArrayList<>();
        for (int one = followed.nextSetBit(0); one >= 0; one = followed.nextSetBit(one + 1)) {
            int other = successor[one];
            if (!precedes(one, other)) {
                keys.set(writes.key(one));
                int margin = estimate[other] - estimate[one];
                pairs.add(
                        margin > 0 || (margin == 0 && one < other)
                                ? new Pair(one, other, margin)
                                : new Pair(other, one, -margin));
            }
        }
        followed.clear();
        pairs.sort(Comparator.<Pair>comparingInt(pair -> -pair.margin())
                .thenComparingInt(pair -> writes.key(pair.first()))
                .thenComparingInt(pair -> Math.min(commit(pair.first()), commit(pair.second()))));
        return pairs;
    }

    private void findSuccessors(int key) {
        long[] sorted = new long[seen.openByKey().size(key)];
        effort.spend(sorted.length);
        for (int i = 0; i < sorted.length; i++) {
            int chain = seen.openByKey().member(key, i);
            sorted[i] = (long) commit(chain) << 32 | chain;
        }
        Arrays.sort(sorted);
        for (int i = 1; i < sorted.length; i++) {
            followed.set((int) sorted[i - 1]);
            successor[(int) sorted[i - 1]] = (int) sorted[i];
        }
    }
}
