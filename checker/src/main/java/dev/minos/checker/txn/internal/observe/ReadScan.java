package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.history.History;
import dev.minos.history.internal.column.StepCursor;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Goes through the steps of all ok transactions, and tracks what each did to a key before it reads it. One thread. */
abstract sealed class ReadScan permits ListScan, RegisterScan {
    final History history;
    final Symbols symbols;
    final Writes writes;
    final Reads reads;
    final DirectAnomalies anomalies;

    /** The ok transactions, and the indeterminate ones whose writes they saw. */
    final BitSet committed;

    /** By version, the write that is known to come next, or {@link Writes#NONE}. */
    final int[] next;

    /** By key, the latest write of the current transaction, or {@link Writes#NONE}. */
    final int[] ownWrite;

    /** By key, the first entry of the current transaction in {@link #reads}, or {@link Writes#NONE}. */
    private final int[] firstRead;

    /** By key, the transaction that the two arrays above are about. */
    private final int[] owner;

    /** For each of {@link Reads#updating}, in their order of discovery: the read, then the transaction's write. */
    final Ints updates = new Ints();

    boolean hasReads;

    /** The place of the current step in its transaction. */
    int position;

    ReadScan(History history, Symbols symbols, Writes writes, Mentions names) {
        this.history = history;
        this.symbols = symbols;
        this.writes = writes;
        reads = new Reads(history.size());
        anomalies = new DirectAnomalies(symbols, writes, names);
        committed = writes.okTransactions();
        next = Ints.filled(writes.size() + symbols.keys(), Writes.NONE);
        ownWrite = new int[symbols.keys()];
        firstRead = new int[symbols.keys()];
        owner = Ints.filled(symbols.keys(), Writes.NONE);
    }

    /** The current transaction uses the key for the first time. */
    abstract void begin(int key);

    abstract void read(int row, int key, StepCursor.Item result);

    /** Called before {@link #ownWrite} changes. */
    abstract void write(int key, int write);

    /** Fills {@link #next} after the last step. */
    abstract void order();

    /** Whether a write starts a chain of versions whose place among those of its key is open. */
    abstract boolean isOpen(int write);

    /** False if reads disagree on the order of a key. */
    abstract boolean isCoherent();

    /** Null unless a list was read. */
    abstract @Nullable Read longestRead(int key);

    final Read current(int row, int key) {
        return new Read(row, position, key);
    }

    final void run(SearchBudget budget) {
        BitSet ok = writes.okTransactions();
        for (int row = ok.nextSetBit(0); row >= 0; row = ok.nextSetBit(row + 1)) {
            budget.step();
            StepCursor step = Steps.of(history, row);
            if (step != null) {
                scan(row, step);
            }
        }
        reads.endBefore(history.size());
        order();
        findLostUpdates();
    }

    private void scan(int row, StepCursor step) {
        int write = writes.begin(row);
        for (position = 0; step.next(); position++) {
            int key = symbols.key(step.key());
            if (owner[key] != row) {
                owner[key] = row;
                ownWrite[key] = Writes.NONE;
                firstRead[key] = Writes.NONE;
                begin(key);
            }
            if (step.function() == StepCursor.Function.READ) {
                hasReads = true;
                read(row, key, step.value());
                continue;
            }
            if (ownWrite[key] == Writes.NONE && firstRead[key] != Writes.NONE) {
                reads.updating.set(firstRead[key]);
                updates.add(firstRead[key]);
                updates.add(write);
            }
            write(key, write);
            ownWrite[key] = write++;
        }
    }

    final void record(int row, int key, int version) {
        int read = reads.add(row, position, key, version);
        if (firstRead[key] == Writes.NONE) {
            firstRead[key] = read;
        }
    }

    private void findLostUpdates() {
        int[] update = Ints.filled(next.length, Writes.NONE);
        for (int i = 0; i < updates.size(); i += 2) {
            if (reads.updating.get(updates.get(i))) {
                int version = reads.version(updates.get(i));
                int rival = update[version];
                if (rival != Writes.NONE) {
                    Read one = reads.step(updates.get(rival));
                    Read other = reads.step(updates.get(i));
                    anomalies.lostUpdate(version, one, updates.get(rival + 1), other, updates.get(i + 1));
                }
                update[version] = i;
            }
        }
    }
}
