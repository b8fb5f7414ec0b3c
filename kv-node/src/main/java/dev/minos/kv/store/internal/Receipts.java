package dev.minos.kv.store.internal;

import dev.minos.kv.store.Entry;
import dev.minos.kv.store.internal.txn.OperationResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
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

    public Receipts(RocksDB db) throws RocksDBException {
        this.db = db;
        byte[] state = db.get(STATE);
        if (state != null) {
            ByteBuffer in = ByteBuffer.wrap(state);
            bytes = in.getLong();
            oldest = in.getLong();
        }
    }

    void keepResults(long index, List<OperationResult> results, WriteBatch batch) throws RocksDBException {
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
        keep(index, record.toByteArray(), batch);
    }

    public @Nullable List<OperationResult> results(long index) throws RocksDBException {
        byte[] record = db.get(key(index));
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
        keep(index, ByteBuffer.allocate(Long.BYTES).putLong(count).array(), batch);
    }

    /** -1 once it has been dropped. */
    long count(long index) throws RocksDBException {
        byte[] record = db.get(key(index));
        return record == null ? -1 : ByteBuffer.wrap(record).getLong();
    }

    /** At most once for a log entry. */
    private void keep(long index, byte[] record, WriteBatch batch) throws RocksDBException {
        bytes += OVERHEAD_BYTES + record.length;
        if (bytes > MAX_BYTES) {
            dropOldest(batch);
        }
        batch.put(key(index), record);
        batch.put(
                STATE,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(bytes)
                        .putLong(oldest)
                        .array());
    }

    private void dropOldest(WriteBatch batch) throws RocksDBException {
        try (RocksIterator stored = db.newIterator()) {
            stored.seek(key(oldest));
            for (; bytes > MAX_BYTES && stored.isValid() && stored.key()[0] == Spaces.RECEIPT; stored.next()) {
                bytes -= OVERHEAD_BYTES + stored.value().length;
                oldest = ByteBuffer.wrap(stored.key()).getLong(1) + 1;
                batch.delete(stored.key());
            }
            stored.status();
        }
    }

    private static byte[] key(long index) {
        return Spaces.numbered(Spaces.RECEIPT, index);
    }
}
