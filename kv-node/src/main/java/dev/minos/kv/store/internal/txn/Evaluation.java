package dev.minos.kv.store.internal.txn;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Result.Rejected.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction does to a state, computed without changing that state. Operations run in order and see the earlier
 * writes of their transaction. Every replica computes this from the log alone, so it reads no clock and no setting.
 */
public final class Evaluation {
    /**
     * The most that one transaction may read with gets, and the most that it may write. A short request could otherwise
     * load a thousand large values into the heap of every replica. Part of the log's meaning: it must not change.
     */
    public static final int MAX_BYTES = 4 << 20;

    private final Function<byte[], @Nullable Entry> state;
    private final long index;
    private final int maxValueBytes;
    private final Map<ByteBuffer, Change> changes = new LinkedHashMap<>();
    private final List<OperationResult> results = new ArrayList<>();
    private final boolean succeeded;
    private long readBytes;
    private long writtenBytes;
    private @Nullable Reason rejection;

    /**
     * @param index the transaction's log index, which is the version of every key that it writes
     * @param maxValueBytes the most that a value may grow to by appends
     */
    public Evaluation(Transaction transaction, Function<byte[], @Nullable Entry> state, long index, int maxValueBytes) {
        this.state = state;
        this.index = index;
        this.maxValueBytes = maxValueBytes;
        succeeded = transaction.compares().stream()
                .allMatch(compare -> compare.condition().holds(state.apply(compare.key())));
        for (Transaction.Operation operation : succeeded ? transaction.success() : transaction.failure()) {
            run(operation);
            if (readBytes > MAX_BYTES || writtenBytes > MAX_BYTES) {
                rejection = Reason.TRANSACTION_TOO_LARGE;
            }
            if (rejection != null) {
                break;
            }
        }
    }

    private void run(Transaction.Operation operation) {
        Entry before = current(operation.key());
        Entry read = null;
        switch (operation.kind()) {
            case GET -> {
                read = before;
                readBytes += before == null ? 0 : before.value().length;
            }
            case PUT, DELETE -> write(operation.change());
            case APPEND -> append(operation.change(), before);
        }
        results.add(new OperationResult(before != null, read));
    }

    /** The key keeps its time to live or lease. */
    private void append(Change suffix, @Nullable Entry before) {
        if (before == null) {
            write(suffix);
            return;
        }
        byte[] tail = Objects.requireNonNull(suffix.value());
        int length = before.value().length;
        if ((long) length + tail.length > maxValueBytes) {
            rejection = Reason.VALUE_TOO_LARGE;
            return;
        }
        byte[] value = Arrays.copyOf(before.value(), length + tail.length);
        System.arraycopy(tail, 0, value, length, tail.length);
        write(new Change(suffix.key(), value, before.expiresMillis(), before.lease()));
    }

    private void write(Change change) {
        Change replaced = changes.put(ByteBuffer.wrap(change.key()), change);
        writtenBytes += size(change) - (replaced == null ? 0 : size(replaced));
    }

    private static int size(Change change) {
        byte[] value = change.value();
        return value == null ? 0 : value.length;
    }

    private @Nullable Entry current(byte[] key) {
        Change change = changes.get(ByteBuffer.wrap(key));
        if (change == null) {
            return state.apply(key);
        }
        byte[] value = change.value();
        return value == null ? null : new Entry(value, index, change.expiresMillis(), change.lease());
    }

    /** Whether every compare held. */
    public boolean succeeded() {
        return succeeded;
    }

    /** Why the transaction must have no effect at all, or null. */
    public @Nullable Reason rejection() {
        return rejection;
    }

    /** The last write of each key, in the order in which the keys were first written. */
    public List<Change> changes() {
        return List.copyOf(changes.values());
    }

    /** The size of the values that gets returned. */
    public long readBytes() {
        return readBytes;
    }

    /** One for each operation of the branch that ran. */
    public List<OperationResult> results() {
        return List.copyOf(results);
    }
}
