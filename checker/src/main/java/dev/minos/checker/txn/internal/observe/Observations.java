package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a history shows of its transactions. The versions of each key form chains: the first chain starts at the initial
 * version, and the others are open, which means that they follow it in an unknown order. Immutable.
 */
public final class Observations {
    private final History history;
    private final TransactionModel model;
    private final Writes writes;
    private final Reads reads;
    private final Mentions names;
    private final BitSet committed;
    private final int[] next;
    private final BitSet open = new BitSet();
    private final Groups openByKey;
    private final Groups readsByVersion;
    private final int[] byCompletion;
    private final List<RefutingAnomaly> findings;
    private final Map<String, Integer> counts;
    private final @Nullable String ownWriteWarning;
    private final @Nullable Read[] longestReads;
    private final Function<@Nullable Object, @Nullable Object> initial;
    private final int keys;
    private final boolean hasReads;
    private final boolean coherent;

    private Observations(TransactionModel model, ReadScan scan, Mentions names) {
        this.model = model;
        this.names = names;
        history = scan.history;
        writes = scan.writes;
        reads = scan.reads;
        committed = scan.committed;
        next = scan.next;
        keys = scan.symbols.keys();
        hasReads = scan.hasReads;
        coherent = scan.isCoherent();
        findings = scan.anomalies.all();
        counts = scan.anomalies.counts();
        ownWriteWarning = scan.anomalies.ownWriteWarning();
        initial = scan.symbols.initial;
        longestReads = new Read[keys];
        for (int key = 0; key < keys; key++) {
            longestReads[key] = scan.longestRead(key);
        }
        for (int write = 0; write < writes.size(); write++) {
            if (scan.isOpen(write)) {
                open.set(write);
            }
        }
        openByKey = new Groups(keys, writes.size(), write -> open.get(write) ? scan.writes.key(write) : -1);
        readsByVersion = new Groups(next.length, reads.size(), reads::version);
        byCompletion = sortByCompletion(history, writes.okTransactions());
    }

    /**
     * @param initial gives the initial value of a key
     * @throws IllegalArgumentException if a step does not fit the model, or a value goes to a key twice
     */
    public static Observations of(
            History history,
            TransactionModel model,
            Function<@Nullable Object, @Nullable Object> initial,
            SearchBudget budget) {
        Symbols symbols = new Symbols(initial);
        Writes writes = new Writes(history, model, symbols);
        Mentions names = new Mentions(history, model, symbols, writes);
        ReadScan scan = model == TransactionModel.LIST_APPEND
                ? new ListScan(history, symbols, writes, names)
                : new RegisterScan(history, symbols, writes, names);
        scan.run(budget);
        return new Observations(model, scan, names);
    }

    /** What some rows show on their own. A value that another row wrote tells nothing, and is among its findings. */
    public Observations select(int[] rows) {
        return of(history.select(rows), model, initial, SearchBudget.unlimited());
    }

    private static int[] sortByCompletion(History history, BitSet ok) {
        int[] rowAt = Ints.filled(history.eventCount(), -1);
        for (int row = ok.nextSetBit(0); row >= 0; row = ok.nextSetBit(row + 1)) {
            rowAt[history.completed(row)] = row;
        }
        Ints sorted = new Ints();
        for (int row : rowAt) {
            if (row >= 0) {
                sorted.add(row);
            }
        }
        return sorted.toArray();
    }

    public History history() {
        return history;
    }

    public boolean areLists() {
        return model == TransactionModel.LIST_APPEND;
    }

    public Writes writes() {
        return writes;
    }

    public Reads reads() {
        return reads;
    }

    public Mentions names() {
        return names;
    }

    /** The anomalies that need no graph. */
    public List<RefutingAnomaly> findings() {
        return findings;
    }

    /** How many anomalies of each name need no graph; {@link #findings} has only the first few. */
    public Map<String, Integer> counts() {
        return counts;
    }

    /** Null if every transaction sees its own writes. */
    public @Nullable String ownWriteWarning() {
        return ownWriteWarning;
    }

    /** The read that gives the order of a list; null for a register, or if no read has an element. */
    public @Nullable Read longestRead(int key) {
        return longestReads[key];
    }

    public int keys() {
        return keys;
    }

    public int versions() {
        return next.length;
    }

    /** Whether any ok transaction reads. */
    public boolean hasReads() {
        return hasReads;
    }

    /** False if reads disagree on the order of a key. */
    public boolean isCoherent() {
        return coherent;
    }

    /** Whether a transaction is ok, or is indeterminate and an ok one saw its write. */
    public boolean isCommitted(int transaction) {
        return committed.get(transaction);
    }

    public int okTransactions() {
        return byCompletion.length;
    }

    /** The ok transaction that completed after so many others. */
    public int completedAt(int rank) {
        return byCompletion[rank];
    }

    /** The write that follows a version in its chain, or {@link Writes#NONE}. */
    public int next(int version) {
        return next[version];
    }

    /** The last version of the chain that starts with this one. */
    public int endOfChain(int start) {
        int version = start;
        while (next[version] != Writes.NONE) {
            version = next[version];
        }
        return version;
    }

    /** Whether a write starts an open chain. */
    public boolean isOpen(int write) {
        return open.get(write);
    }

    /** By key, the writes that start its open chains. */
    public Groups openByKey() {
        return openByKey;
    }

    public Groups readsByVersion() {
        return readsByVersion;
    }

    /** Whether the history leaves the order of two chains open. */
    public boolean hasOpenOrder() {
        for (int key = 0; key < keys; key++) {
            if (openByKey.size(key) > 1) {
                return true;
            }
        }
        return false;
    }
}
