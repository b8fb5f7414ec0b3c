package dev.minos.kv.store.txn;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Result.Rejected.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    private final State state;
    private final long index;
    private final int maxValueBytes;
    private final Map<ByteBuffer, Draft> drafts = new LinkedHashMap<>();
    private final Set<ByteBuffer> deleted = new HashSet<>();
    private final List<OperationResult> results = new ArrayList<>();
    private final boolean succeeded;
    private long readBytes;
    private long writtenBytes;
    private @Nullable Reason rejection;

    /**
     * @param index the transaction's log index, which is the version of every key that it writes
     * @param maxValueBytes the most that a value may grow to by appends
     */
    public Evaluation(Transaction transaction, State state, long index, int maxValueBytes) {
        this.state = state;
        this.index = index;
        this.maxValueBytes = maxValueBytes;
        succeeded =
                transaction.compares().stream().allMatch(compare -> state.holds(compare.key(), compare.condition()));
        for (Transaction.Operation operation : succeeded ? transaction.success() : transaction.failure()) {
            run(operation);
            if (rejection == null && (readBytes > MAX_BYTES || writtenBytes > MAX_BYTES)) {
                rejection = Reason.TRANSACTION_TOO_LARGE;
            }
            if (rejection != null) {
                break;
            }
        }
    }

    /** A key that has been written. Its value is put together only when it is read or stored, which the limits count. */
    private static final class Draft {
        private final byte[] key;
        /** The last put or delete; null if the suffixes extend the stored value. */
        private final @Nullable Change base;

        private final List<byte[]> suffixes = new ArrayList<>();
        /** -1 after a delete. */
        private int valueBytes;

        Draft(byte[] key, @Nullable Change base, int valueBytes) {
            this.key = key;
            this.base = base;
            this.valueBytes = valueBytes;
        }
    }

    private void run(Transaction.Operation operation) {
        byte[] key = operation.key();
        Draft draft = drafts.get(ByteBuffer.wrap(key));
        int before = draft != null ? draft.valueBytes : state.valueBytes(key);
        Entry read = null;
        if (operation.kind() == Transaction.Kind.GET) {
            read = before < 0 ? null : draft == null ? state.get(key) : entry(draft);
            readBytes += Math.max(0, before);
        } else {
            writtenBytes -= draft == null ? 0 : Math.max(0, before);
            Draft written = operation.kind() == Transaction.Kind.APPEND && before >= 0
                    ? append(draft != null ? draft : new Draft(key, null, before), operation.change())
                    : replace(operation.change());
            drafts.put(ByteBuffer.wrap(key), written);
            writtenBytes += Math.max(0, written.valueBytes);
            if (written.valueBytes < 0) {
                deleted.add(ByteBuffer.wrap(key));
            }
        }
        results.add(new OperationResult(before >= 0, read));
    }

    private static Draft replace(Change change) {
        byte[] value = change.value();
        return new Draft(change.key(), change, value == null ? -1 : value.length);
    }

    private Draft append(Draft draft, Change suffix) {
        byte[] tail = Objects.requireNonNull(suffix.value());
        if ((long) draft.valueBytes + tail.length > maxValueBytes) {
            rejection = Reason.VALUE_TOO_LARGE;
        } else {
            draft.suffixes.add(tail);
            draft.valueBytes += tail.length;
        }
        return draft;
    }

    private Entry entry(Draft draft) {
        Change change = change(draft);
        Attributes attributes = change.attributes() != null ? change.attributes() : state.attributes(draft.key);
        return new Entry(
                Objects.requireNonNull(change.value()), index, change.expiresMillis(), change.lease(), attributes);
    }

    /** After appends, the key keeps its time to live or lease. */
    private Change change(Draft draft) {
        Change base = draft.base;
        if (base == null) {
            Entry stored = Objects.requireNonNull(state.get(draft.key));
            base = new Change(draft.key, stored.value(), stored.expiresMillis(), stored.lease());
        }
        byte[] value = base.value();
        if (!draft.suffixes.isEmpty()) {
            ByteBuffer whole = ByteBuffer.allocate(draft.valueBytes).put(Objects.requireNonNull(value));
            draft.suffixes.forEach(whole::put);
            value = whole.array();
        }
        // A key that is deleted and written again is a new key, without the flags and the lock of the old one.
        boolean isNew =
                value != null && deleted.contains(ByteBuffer.wrap(draft.key)) && state.attributes(draft.key) != null;
        Attributes attributes = isNew ? new Attributes(index, 0, 0, null) : base.attributes();
        return new Change(draft.key, value, base.expiresMillis(), base.lease(), attributes);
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
        return drafts.values().stream().map(this::change).toList();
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
