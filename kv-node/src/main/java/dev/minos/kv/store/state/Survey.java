package dev.minos.kv.store.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.rocksdb.RocksDBException;

/**
 * What a prefix delete must know about its keys, gathered before it enters the log so that the applying thread need not
 * visit them. One thread scans the keys as they were when the survey began, while the applying thread reports every
 * change since. The delete has the same effect with or without a survey.
 */
public final class Survey {
    /** For the keys with a time to live or a lease: the delete must remove each from an index. About 200,000 keys. */
    private static final long MAX_EXPIRING_BYTES = 32 << 20;

    private static final int BYTES_PER_EXPIRING_KEY = 144;

    private final byte[] prefix;
    private final Spaces.Range atStart;
    private final Map<ByteBuffer, Expiring> expiring = new LinkedHashMap<>();
    /** Expiring keys that were replaced or removed while the scan ran, which may still come across them. */
    private final Set<ByteBuffer> outdated = new HashSet<>();

    private long keys;
    private long keyBytes;
    private long valueBytes;
    private long expiringBytes;
    private boolean complete;

    /** A key with a time to live or a lease. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Expiring(byte[] key, Head head) {}

    /** Between two log entries. */
    Survey(byte[] prefix, Heads heads) {
        this.prefix = prefix;
        this.atStart = heads.open(prefix);
    }

    /** Scans the keys, once; false if too many of them have a time to live or a lease. */
    public boolean run() throws RocksDBException {
        try (atStart) {
            Heads.scan(atStart, this::found);
        }
        synchronized (this) {
            outdated.clear();
            complete = expiringBytes <= MAX_EXPIRING_BYTES;
            return complete;
        }
    }

    private synchronized boolean found(byte[] key, Head head) {
        count(key, head, 1);
        if (head.expires() && !outdated.contains(ByteBuffer.wrap(key))) {
            expiring.put(ByteBuffer.wrap(key), new Expiring(key, head));
            expiringBytes += key.length + BYTES_PER_EXPIRING_KEY;
        }
        return expiringBytes <= MAX_EXPIRING_BYTES;
    }

    synchronized void added(byte[] key, Head head) {
        if (Spaces.startsWith(key, prefix)) {
            count(key, head, 1);
            if (head.expires()) {
                expiring.put(ByteBuffer.wrap(key), new Expiring(key, head));
            }
        }
    }

    synchronized void removed(byte[] key, Head head) {
        if (Spaces.startsWith(key, prefix)) {
            count(key, head, -1);
            expiring.remove(ByteBuffer.wrap(key));
            if (head.expires() && !complete) {
                outdated.add(ByteBuffer.wrap(key));
            }
        }
    }

    private void count(byte[] key, Head head, int sign) {
        keys += sign;
        keyBytes += (long) sign * key.length;
        valueBytes += (long) sign * head.valueBytes();
    }

    /** If so, only the applying thread uses this survey from now on. */
    synchronized boolean isCompleteFor(byte[] deleted) {
        return complete && Arrays.equals(prefix, deleted);
    }

    long keys() {
        return keys;
    }

    long keyBytes() {
        return keyBytes;
    }

    long valueBytes() {
        return valueBytes;
    }

    Iterable<Expiring> expiring() {
        return expiring.values();
    }
}
