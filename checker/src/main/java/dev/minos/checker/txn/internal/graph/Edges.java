package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.observe.Groups;
import dev.minos.checker.txn.internal.observe.Ints;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.HashMap;
import java.util.Map;

/**
 * Lists the dependencies that hold in every version order. Nodes are the rows of the history, then helper nodes: one of
 * those stands for all edges from a set of transactions to another set, which keeps the number of edges linear.
 */
final class Edges {
    private static final int NONE = -1;

    interface Sink {
        void edge(int from, int to, Kind kind);
    }

    private final Observations seen;
    private final History history;
    private final Writes writes;
    private final Reads reads;
    private final Sink sink;

    /** By transaction, the key + 1 for which it was last found to start an open chain. */
    private final int[] opens;

    private int nodes;

    private Edges(Observations seen, Sink sink) {
        this.seen = seen;
        this.sink = sink;
        history = seen.history();
        writes = seen.writes();
        reads = seen.reads();
        nodes = history.size();
        opens = new int[nodes];
    }

    /** Gives the same edges at each call, and returns the number of nodes. */
    static int list(Observations seen, Sink sink) {
        Edges edges = new Edges(seen, sink);
        edges.withinChains();
        for (int key = 0; key < seen.keys(); key++) {
            if (seen.openByKey().size(key) > 0) {
                edges.toOpenChains(key);
            }
        }
        edges.process();
        edges.atEqualTimes(Kind.PROCESS);
        if (seen.history().hasRealTime()) {
            edges.realTime();
            edges.atEqualTimes(Kind.REALTIME);
        }
        return edges.nodes;
    }

    private void withinChains() {
        // In the chain of a register, each ww edge is also a wr edge.
        for (int write = 0; seen.areLists() && write < writes.size(); write++) {
            if (seen.next(write) != Writes.NONE) {
                between(writes.transaction(write), writes.transaction(seen.next(write)), Kind.WW);
            }
        }
        for (int read = 0; read < reads.size(); read++) {
            int version = reads.version(read);
            if (!writes.isInitial(version)) {
                between(writes.transaction(version), reads.transaction(read), Kind.WR);
            }
            if (seen.next(version) != Writes.NONE) {
                between(reads.transaction(read), writes.transaction(seen.next(version)), Kind.RW);
            }
        }
    }

    /** The first chain, with its readers, precedes every open chain. */
    private void toOpenChains(int key) {
        Groups open = seen.openByKey();
        for (int i = 0; i < open.size(key); i++) {
            opens[writes.transaction(open.member(key, i))] = key + 1;
        }
        int end = seen.endOfChain(writes.initial(key));
        if (!writes.isInitial(end)) {
            toEachOpenChain(writes.transaction(end), key, Kind.WW);
        }
        int helper = nodes++;
        toEachOpenChain(helper, key, Kind.RW_ONWARD);
        int firstUpdater = NONE;
        Groups readers = seen.readsByVersion();
        for (int at = seen.areLists() ? end : writes.initial(key); at != Writes.NONE; at = seen.next(at)) {
            for (int i = 0; i < readers.size(at); i++) {
                int reader = reads.transaction(readers.member(at, i));
                // Through the helper, a reader that starts an open chain would reach itself. Two of them form a cycle.
                if (opens[reader] != key + 1) {
                    sink.edge(reader, helper, Kind.RW);
                } else if (firstUpdater == NONE) {
                    firstUpdater = reader;
                    toEachOpenChain(reader, key, Kind.RW);
                } else {
                    between(reader, firstUpdater, Kind.RW);
                }
            }
        }
    }

    private void toEachOpenChain(int from, int key, Kind kind) {
        for (int i = 0; i < seen.openByKey().size(key); i++) {
            between(from, writes.transaction(seen.openByKey().member(key, i)), kind);
        }
    }

    private void process() {
        Map<Integer, Ints> latestOk = new HashMap<>();
        for (int row = 0; row < history.size(); row++) {
            if (seen.isCommitted(row)) {
                Ints latest = latestOk.computeIfAbsent(history.process(row), process -> new Ints());
                follow(latest, row);
                if (history.outcome(row) == Outcome.OK) {
                    latest.add(row);
                }
            }
        }
    }

    /**
     * In a table, the transactions of a process may overlap, and those have no order. This drops the earlier ones that reach
     * the row through another, which otherwise leaves just the last.
     */
    private void follow(Ints earlier, int row) {
        int lastStart = NONE;
        for (int i = 0; i < earlier.size(); i++) {
            if (history.completed(earlier.get(i)) < history.invoked(row)) {
                lastStart = history.invoked(earlier.get(i));
            }
        }
        int kept = 0;
        for (int i = 0; i < earlier.size(); i++) {
            int end = history.completed(earlier.get(i));
            if (end > lastStart) {
                if (end < history.invoked(row)) {
                    sink.edge(earlier.get(i), row, Kind.PROCESS);
                }
                earlier.set(kept++, earlier.get(i));
            }
        }
        earlier.truncate(kept);
    }

    /** A chain of helpers, one for each run of completions between two invocations. */
    private void realTime() {
        int helper = NONE;
        int completed = 0;
        for (int row = 0; row < history.size(); row++) {
            if (!seen.isCommitted(row)) {
                continue;
            }
            if (completesBefore(completed, row)) {
                if (helper != NONE) {
                    sink.edge(helper, nodes, Kind.REALTIME_ONWARD);
                }
                helper = nodes++;
                for (; completesBefore(completed, row); completed++) {
                    sink.edge(seen.completedAt(completed), helper, Kind.REALTIME);
                }
            }
            if (helper != NONE) {
                sink.edge(helper, row, Kind.REALTIME_ONWARD);
            }
        }
    }

    private void atEqualTimes(Kind kind) {
        TiedOrder.of(seen, kind).forEach(edge -> sink.edge(edge.from(), edge.to(), kind));
    }

    private boolean completesBefore(int rank, int row) {
        return rank < seen.okTransactions() && history.completed(seen.completedAt(rank)) < history.invoked(row);
    }

    private void between(int from, int to, Kind kind) {
        if (from != to) {
            sink.edge(from, to, kind);
        }
    }
}
