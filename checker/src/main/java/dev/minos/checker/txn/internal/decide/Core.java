package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.internal.minimize.Shrinking;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.observe.Groups;
import dev.minos.checker.txn.internal.observe.Ints;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import java.util.BitSet;
import java.util.concurrent.TimeoutException;

/**
 * Shrinks a history that a search has refuted to transactions that refute the level on their own, and of which none can
 * be left out. The candidates are ordered by their distance from the search's cycle. The last one of the shortest prefix
 * that is still refuted is needed, and those after it are not; that repeats with the rest of the prefix. One thread.
 */
final class Core {
    private final Observations seen;
    private final IsolationLevel level;
    private final long deadlineNanos;
    private final Ints candidates = new Ints();
    private final BitSet met = new BitSet();
    private final BitSet needed = new BitSet();

    private Core(Observations seen, IsolationLevel level, long deadlineNanos) {
        this.seen = seen;
        this.level = level;
        this.deadlineNanos = deadlineNanos;
    }

    static Observations of(Observations seen, IsolationLevel level, Cycle near, long deadlineNanos)
            throws TimeoutException {
        Core core = new Core(seen, level, deadlineNanos);
        near.edges().forEach(edge -> core.meet(edge.from()));
        for (int i = 0; i < core.candidates.size(); i++) {
            core.meetNeighbours(core.candidates.get(i));
        }
        return core.shrink();
    }

    private void meet(int row) {
        if (row >= 0 && row < seen.history().size() && !met.get(row)) {
            met.set(row);
            candidates.add(row);
        }
    }

    /** The adjacent rows see to it that every transaction is met in the end. */
    private void meetNeighbours(int row) {
        Reads reads = seen.reads();
        Writes writes = seen.writes();
        Groups readers = seen.readsByVersion();
        for (int read = reads.begin(row); read < reads.end(row); read++) {
            if (!writes.isInitial(reads.version(read))) {
                meet(writes.transaction(reads.version(read)));
            }
        }
        for (int write = writes.begin(row); write < writes.end(row); write++) {
            for (int i = 0; i < readers.size(write); i++) {
                meet(reads.transaction(readers.member(write, i)));
            }
        }
        meet(row - 1);
        meet(row + 1);
    }

    private Observations shrink() throws TimeoutException {
        for (int prefix = shortestRefuted(candidates.size()); prefix > 0; prefix = shortestRefuted(prefix - 1)) {
            needed.set(candidates.get(prefix - 1));
        }
        return withPrefix(0);
    }

    private int shortestRefuted(int knownToBe) throws TimeoutException {
        return Shrinking.shortestPrefix(0, knownToBe, length -> {
            boolean refuted = Decision.refutes(withPrefix(length), level, deadlineNanos);
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new TimeoutException();
            }
            return refuted;
        });
    }

    private Observations withPrefix(int length) {
        BitSet rows = (BitSet) needed.clone();
        for (int i = 0; i < length; i++) {
            rows.set(candidates.get(i));
        }
        return seen.select(rows.stream().toArray());
    }
}
