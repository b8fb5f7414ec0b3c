package dev.minos.kv.store.state;

import dev.minos.kv.store.Command;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.txn.OperationResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The details of recent results, by log index: what a transaction read, how many keys a deletion removed. A session
 * remembers only the outcome, because 64 such results for each client could fill any disk; these are bounded together,
 * and the oldest are dropped first. The applying thread adds, any thread reads.
 */
public final class Receipts {
    private static final long MAX_BYTES = 64 << 20;
    /** What a receipt counts as besides its content. */
    private static final int OVERHEAD_BYTES = 256;

    private static final byte[] STATE = {Spaces.META, 'r'};

    private final RocksDB db;
    private long bytes;
    /** No receipt has a lower index. */
    private long oldest;
    /** By the entry that is being applied. */
    private boolean changed;

    public Receipts(RocksDB db) throws RocksDBException {
        this.db = db;
        byte[] state = db.get(STATE);
        if (state != null) {
            ByteBuffer in = ByteBuffer.wrap(state);
            bytes = in.getLong();
            oldest = in.getLong();
        }
    }

    public long bytes() {
        return bytes;
    }

    void keepResults(byte[] key, List<OperationResult> results, WriteBatch batch) throws RocksDBException {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(record)) {
            for (OperationResult result : results) {
                Entry read = result.read();
                out.writeBoolean(result.existed());
                Fields.writeBytes(read == null ? null : Records.encode(read), out);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        keep(key, record.toByteArray(), batch);
    }

    public @Nullable List<OperationResult> results(byte[] key) throws RocksDBException {
        byte[] record = db.get(key);
        if (record == null) {
            return null;
        }
        List<OperationResult> results = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(record))) {
            while (in.available() > 0) {
                boolean existed = in.readBoolean();
                byte[] read = Fields.readBytes(in);
                results.add(new OperationResult(existed, read == null ? null : Records.entry(read)));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return results;
    }

    void keepCount(long index, long count, WriteBatch batch) throws RocksDBException {
        keep(key(index), ByteBuffer.allocate(Long.BYTES).putLong(count).array(), batch);
    }

    /** -1 once it has been dropped. */
    long count(long index) throws RocksDBException {
        byte[] record = db.get(key(index));
        return record == null ? -1 : ByteBuffer.wrap(record).getLong();
    }

    private void keep(byte[] key, byte[] record, WriteBatch batch) throws RocksDBException {
        bytes += size(key, record);
        changed = true;
        batch.put(key, record);
    }

    private static long size(byte[] key, byte[] record) {
        return (long) OVERHEAD_BYTES + (key.length - 1 - Long.BYTES) + record.length;
    }

    /** After the commands of one log entry. */
    void finish(WriteBatch batch) throws RocksDBException {
        if (!changed) {
            return;
        }
        changed = false;
        if (bytes > MAX_BYTES) {
            dropOldest(batch);
        }
        batch.put(
                STATE,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(bytes)
                        .putLong(oldest)
                        .array());
    }

    /** Whole log entries only. */
    private void dropOldest(WriteBatch batch) throws RocksDBException {
        Spaces.scanFrom(db, key(oldest), (key, record) -> {
            long index = ByteBuffer.wrap(key).getLong(1);
            if (bytes <= MAX_BYTES && index >= oldest) {
                return false;
            }
            bytes -= size(key, record);
            oldest = index + 1;
            batch.delete(key);
            return true;
        });
    }

    /**
     * Of a transaction in a shared entry, where its client and its keys are unique. A retry goes by the client, so it can
     * never get the results of another one.
     */
    public static byte[] key(long index, Command.Txn txn) {
        Session session = txn.session();
        byte[] name = session != null
                ? Spaces.prefixed(Spaces.SESSION, session.client().getBytes(StandardCharsets.UTF_8))
                : Spaces.data(txn.transaction().keys().get(0));
        return Spaces.numbered(Spaces.RECEIPT, index, name);
    }

    /** Of a command that has its entry to itself. */
    public static byte[] key(long index) {
        return Spaces.numbered(Spaces.RECEIPT, index);
    }
}
