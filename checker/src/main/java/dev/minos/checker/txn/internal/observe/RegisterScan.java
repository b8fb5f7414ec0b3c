package dev.minos.checker.txn.internal.observe;

import dev.minos.history.History;
import dev.minos.history.internal.column.StepCursor;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The reads of registers. A value names its write, but tells nothing of the order. A transaction that reads a key and then
 * writes it installs the very next version, at every level that forbids lost updates; that links versions into chains.
 */
final class RegisterScan extends ReadScan {
    /** By key, the position of the current transaction's last read, or {@link Writes#NONE}, and what that saw. */
    private final int[] lastReadAt;

    private final long[] lastRead;
    private final long[] initial;
    private final BitSet linked = new BitSet();

    RegisterScan(History history, Symbols symbols, Writes writes, Mentions names) {
        super(history, symbols, writes, names);
        lastReadAt = new int[symbols.keys()];
        lastRead = new long[symbols.keys()];
        initial = new long[symbols.keys()];
        Arrays.setAll(initial, symbols::initialValue);
    }

    @Override
    void begin(int key) {
        lastReadAt[key] = Writes.NONE;
    }

    @Override
    void write(int key, int write) {}

    @Override
    void read(int row, int key, StepCursor.Item result) {
        long value = result.isNil() ? Symbols.NIL : symbols.code(result);
        int own = ownWrite[key];
        boolean hasRead = lastReadAt[key] != Writes.NONE;
        if (own != Writes.NONE ? writes.value(own) == value : hasRead && lastRead[key] == value) {
            return;
        }
        if (own != Writes.NONE) {
            anomalies.missedOwnWrite(current(row, key), own);
        } else if (hasRead) {
            anomalies.unrepeatable(new Read(row, lastReadAt[key], key), current(row, key));
        }
        lastReadAt[key] = position;
        lastRead[key] = value;
        if (value == initial[key]) {
            readInitial(row, key, value);
        } else {
            readWritten(row, key, value);
        }
    }

    private void readInitial(int row, int key, long value) {
        int write = writes.find(key, value);
        // A transaction's own later write is not what it read.
        if (write != Writes.NONE && !writes.hasFailed(write) && writes.transaction(write) != row) {
            throw Steps.malformed(
                    history,
                    writes.transaction(write),
                    "writes the initial value " + symbols.valueText(value) + " to " + symbols.keyText(key)
                            + ", so the read at index " + history.index(row) + " is ambiguous");
        }
        record(row, key, writes.initial(key));
    }

    private void readWritten(int row, int key, long value) {
        int write = writes.find(key, value);
        if (write == Writes.NONE) {
            anomalies.unwritten(current(row, key), 0, value);
        } else if (writes.transaction(write) == row) {
            if (write > ownWrite[key]) {
                anomalies.future(current(row, key), write);
            }
        } else if (writes.hasFailed(write)) {
            anomalies.aborted(current(row, key), 0, write);
        } else if (writes.isIntermediate(write)) {
            anomalies.intermediate(current(row, key), write);
        } else {
            committed.set(writes.transaction(write));
            record(row, key, write);
        }
    }

    @Override
    @Nullable
    Read longestRead(int key) {
        return null;
    }

    @Override
    void order() {
        int[] last = new int[writes.size()];
        for (int write = writes.size() - 1; write >= 0; write--) {
            if (!writes.isIntermediate(write)) {
                last[write] = write;
            }
            if (writes.previous(write) != Writes.NONE) {
                last[writes.previous(write)] = last[write];
            }
        }
        for (int i = 0; i < updates.size(); i += 2) {
            int version = reads.version(updates.get(i));
            if (next[version] == Writes.NONE) {
                next[version] = last[updates.get(i + 1)];
                linked.set(next[version]);
            }
        }
    }

    @Override
    boolean isOpen(int write) {
        return !linked.get(write) && !writes.isIntermediate(write) && committed.get(writes.transaction(write));
    }

    @Override
    boolean isCoherent() {
        return true;
    }
}
