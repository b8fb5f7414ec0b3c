package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.StepCursor;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The writes and appends of all transactions, whatever their outcome, numbered in the order of the history. A transaction
 * is known by its row in the history. Immutable once built.
 */
public final class Writes {
    public static final int NONE = -1;

    private final History history;
    private final Symbols symbols;
    private final int[] first;
    private final Ints transactions = new Ints();
    private final Ints keys = new Ints();
    private final Ints previous = new Ints();
    private final BitSet intermediate = new BitSet();
    private final boolean isOfRegisters;
    private final BitSet ok = new BitSet();
    private long[] values = new long[16];

    /** Open addressing by key and value: the number of a write + 1, or 0. */
    private final int[] slots;

    /** @throws IllegalArgumentException if a step does not fit the model, or a value goes to a key twice */
    Writes(History history, TransactionModel model, Symbols symbols) {
        this.history = history;
        this.symbols = symbols;
        isOfRegisters = model == TransactionModel.RW_REGISTER;
        first = new int[history.size() + 1];
        Ints latestByKey = new Ints();
        for (int row = 0; row < history.size(); row++) {
            StepCursor step = Steps.of(history, row);
            if (step != null) {
                ok.set(row, history.outcome(row) == Outcome.OK);
                scan(row, step, model, latestByKey);
            }
            first[row + 1] = size();
        }
        slots = new int[4 * Integer.highestOneBit(size() + 1)];
        for (int write = 0; write < size(); write++) {
            index(write);
        }
    }

    private void scan(int row, StepCursor step, TransactionModel model, Ints latestByKey) {
        while (step.next()) {
            int key = symbols.key(step.key());
            if (key == latestByKey.size()) {
                latestByKey.add(NONE);
            }
            if (step.function() == StepCursor.Function.READ) {
                if (ok.get(row) && !Steps.hasResult(history, row)) {
                    throw Steps.malformed(history, row, true, "is ok, but its completion does not say what it read");
                }
                continue;
            }
            if (Steps.modelOf(step.function()) != model) {
                String name = step.function() == StepCursor.Function.APPEND ? ":append" : ":w";
                throw Steps.malformed(
                        history, row, "has a step " + name + ", which " + model.text() + " does not have");
            }
            if (step.value().isNil()) {
                throw Steps.malformed(history, row, "writes nil, which stands for a key that was never written");
            }
            int latest = latestByKey.get(key);
            latestByKey.set(key, size());
            add(row, key, symbols.code(step.value()), latest >= first[row] ? latest : NONE);
        }
    }

    private void add(int row, int key, long value, int before) {
        if (size() == values.length) {
            values = Arrays.copyOf(values, size() + (size() >> 1));
        }
        values[size()] = value;
        transactions.add(row);
        keys.add(key);
        previous.add(before);
        if (before != NONE) {
            intermediate.set(before);
        }
    }

    /** A retry may repeat the value of a failed transaction, which never took effect. */
    private void index(int write) {
        int slot = slot(key(write), values[write]);
        int other = slots[slot] - 1;
        if (other == NONE || hasFailed(other)) {
            slots[slot] = write + 1;
        } else if (!hasFailed(write)) {
            throw Steps.malformed(
                    history,
                    transaction(write),
                    "writes " + symbols.valueText(values[write]) + " to " + symbols.keyText(key(write))
                            + ", as the one at index " + history.index(transaction(other))
                            + " does; each value may go to a key only once"
                            + (isOfRegisters ? ". For repeated values, use --model multi-register" : ""));
        }
    }

    private int slot(int key, long value) {
        long hash = (value + key * 0x9E3779B97F4A7C15L) * 0xC4CEB9FE1A85EC53L;
        int mask = slots.length - 1;
        int at = (int) (((hash ^ hash >>> 32) * 0xFF51AFD7ED558CCDL) >>> 32) & mask;
        while (slots[at] != 0 && (values[slots[at] - 1] != value || key(slots[at] - 1) != key)) {
            at = (at + 1) & mask;
        }
        return at;
    }

    /** The write of this value to this key, or {@link #NONE}. */
    int find(int key, long value) {
        return slots[slot(key, value)] - 1;
    }

    /** The rows of the transactions that are ok. */
    BitSet okTransactions() {
        return (BitSet) ok.clone();
    }

    public int size() {
        return transactions.size();
    }

    /** A transaction has the writes from this one up to {@link #end}. */
    public int begin(int transaction) {
        return first[transaction];
    }

    public int end(int transaction) {
        return first[transaction + 1];
    }

    public int transaction(int write) {
        return transactions.get(write);
    }

    public int key(int write) {
        return keys.get(write);
    }

    long value(int write) {
        return values[write];
    }

    /** The preceding write of the same transaction to the same key, or {@link #NONE}. */
    int previous(int write) {
        return previous.get(write);
    }

    /** Whether the same transaction writes the key again. */
    public boolean isIntermediate(int write) {
        return intermediate.get(write);
    }

    boolean hasFailed(int write) {
        return history.outcome(transaction(write)) == Outcome.FAIL;
    }

    /** The version of a key before any write. Any other version has the number of its write. */
    public int initial(int key) {
        return size() + key;
    }

    public boolean isInitial(int version) {
        return version >= size();
    }
}
