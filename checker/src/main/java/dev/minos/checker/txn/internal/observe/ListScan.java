package dev.minos.checker.txn.internal.observe;

import dev.minos.history.History;
import dev.minos.history.internal.column.StepCursor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reads of lists. Each is compared with the longest read of its key so far and then kept as a length, which becomes a
 * version once all reads are known.
 */
final class ListScan extends ReadScan {
    private static final int UNREAD = -1;

    private final LongestReads longest;

    /** By key, for the current transaction: the length of its last read without its own appends, that read's end and position. */
    private final int[] foreignLength;

    private final long[] foreignEnd;
    private final int[] lastReadAt;

    /** By key, the length and the position of the longest read of the current transaction. */
    private final int[] lengthRead;

    private final int[] longestAt;

    /** By write, how much of the list its own transaction had read before, and at which position. */
    private final int[] readBefore;

    private final int[] readBeforeAt;

    private long[] list = new long[16];

    ListScan(History history, Symbols symbols, Writes writes, Mentions names) {
        super(history, symbols, writes, names);
        longest = new LongestReads(history, symbols, writes, anomalies);
        foreignLength = new int[symbols.keys()];
        foreignEnd = new long[symbols.keys()];
        lengthRead = new int[symbols.keys()];
        lastReadAt = new int[symbols.keys()];
        longestAt = new int[symbols.keys()];
        readBefore = new int[writes.size()];
        readBeforeAt = new int[writes.size()];
    }

    @Override
    void begin(int key) {
        foreignLength[key] = UNREAD;
        lengthRead[key] = 0;
    }

    @Override
    void write(int key, int write) {
        readBefore[write] = lengthRead[key];
        readBeforeAt[write] = longestAt[key];
    }

    @Override
    void read(int row, int key, StepCursor.Item result) {
        int length = decode(row, result);
        if (!longest.extendsInitial(key, list, length)) {
            anomalies.withoutInitial(current(row, key));
            return;
        }
        int foreign = withoutOwnAppends(key, length);
        if (!longest.extendsInitial(key, list, foreign)) {
            anomalies.missedOwnWrite(current(row, key), ownWrite[key]);
            foreign = length;
        } else {
            long end = foreign == 0 ? Symbols.NIL : list[foreign - 1];
            if (foreignLength[key] != UNREAD && (foreignLength[key] != foreign || foreignEnd[key] != end)) {
                anomalies.unrepeatable(new Read(row, lastReadAt[key], key), current(row, key));
            }
            foreignLength[key] = foreign;
            foreignEnd[key] = end;
            lastReadAt[key] = position;
        }
        if (longest.offer(current(row, key), list, length)) {
            longestAt[key] = length > lengthRead[key] ? position : longestAt[key];
            lengthRead[key] = Math.max(lengthRead[key], length);
            record(row, key, foreign);
        }
    }

    @Override
    @Nullable
    Read longestRead(int key) {
        return longest.read(key);
    }

    /** The length of the list before the transaction's own appends; negative if it does not end with them. */
    private int withoutOwnAppends(int key, int length) {
        int rest = length;
        for (int own = ownWrite[key]; own != Writes.NONE; own = writes.previous(own)) {
            if (rest == 0 || list[--rest] != writes.value(own)) {
                return -1;
            }
        }
        return rest;
    }

    /** Fills {@link #list} and returns its length. */
    private int decode(int row, StepCursor.Item result) {
        if (result.isNil()) {
            return 0;
        }
        if (result.isWholes()) {
            reserve(result.capacity());
            int length = result.copyWholes(list);
            symbols.encode(list, length);
            return length;
        }
        if (!(result.object() instanceof List<?> elements)) {
            throw Steps.malformed(
                    history,
                    row,
                    "read " + symbols.valueText(symbols.code(result)) + "; list-append expects a list or nil");
        }
        reserve(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            list[i] = symbols.code(elements.get(i));
        }
        return elements.size();
    }

    private void reserve(int length) {
        if (length > list.length) {
            list = Arrays.copyOf(list, 2 * length);
        }
    }

    @Override
    void order() {
        longest.resolve(next, committed);
        for (int read = 0; read < reads.size(); read++) {
            int row = reads.transaction(read);
            int key = reads.key(read);
            int length = reads.version(read);
            int version = longest.version(key, length);
            reads.setVersion(read, version);
            if (longest.lengthAt(version) != length) {
                reads.updating.clear(read);
            } else if (!writes.isInitial(version)
                    && writes.isIntermediate(version)
                    && writes.transaction(version) != row
                    && !containsLaterAppend(length, version)) {
                anomalies.intermediate(reads.step(read), version);
            }
        }
        for (int write = 0; write < writes.size(); write++) {
            if (longest.contains(write) && longest.lengthAt(write) <= readBefore[write]) {
                anomalies.future(new Read(writes.transaction(write), readBeforeAt[write], writes.key(write)), write);
            }
        }
    }

    /** Whether a read of this length has a later append of the same transaction, which makes it reordered instead. */
    private boolean containsLaterAppend(int length, int write) {
        for (int later = write + 1; later < writes.end(writes.transaction(write)); later++) {
            if (writes.key(later) == writes.key(write) && longest.contains(later) && longest.lengthAt(later) < length) {
                return true;
            }
        }
        return false;
    }

    /** An append that no read contains comes after the longest read. The author of that read's end goes on first. */
    @Override
    boolean isOpen(int write) {
        int key = writes.key(write);
        if (longest.contains(write)
                || writes.isIntermediate(write)
                || !committed.get(writes.transaction(write))
                || longest.isDisputed(key)) {
            return false;
        }
        int end = longest.end(key);
        return writes.isInitial(end) || writes.transaction(end) != writes.transaction(write);
    }

    @Override
    boolean isCoherent() {
        return !longest.isAnyDisputed();
    }
}
