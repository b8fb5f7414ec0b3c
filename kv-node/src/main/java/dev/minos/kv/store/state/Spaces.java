package dev.minos.kv.store.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** The parts that RocksDB's one key space is divided into: the first byte of a key says which. */
public final class Spaces {
    public static final byte META = 0;
    static final byte DATA = 1;
    static final byte EXPIRY = 2;
    public static final byte EVENT = 3;
    static final byte SESSION = 4;
    static final byte SESSION_AGE = 5;
    /** What {@code Command.SetMeta} recorded. */
    public static final byte CLUSTER = 6;

    static final byte LEASE = 7;
    static final byte LEASE_KEY = 8;
    static final byte LEASE_EXPIRY = 9;
    static final byte RECEIPT = 10;
    /** Derived from {@link #DATA}: see {@link Heads}. */
    public static final byte HEAD = 11;

    static final byte LEASE_GRACE = 12;
    static final byte LOCK_SESSION = 13;
    static final byte LOCK_DELAY = 14;
    static final byte LOCK_DELAY_EXPIRY = 15;
    static final byte FORMER_CLIENT = 16;
    static final byte FORMER_CLIENT_EXPIRY = 17;

    /** Where the store has its position in the log. */
    @SuppressWarnings("MutablePublicArray") // RocksDB takes only arrays.
    public static final byte[] APPLIED = {META, 'a'};

    private Spaces() {}

    public static byte[] data(byte[] key) {
        return prefixed(DATA, key);
    }

    public static byte[] cluster(String name) {
        return prefixed(CLUSTER, name.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] prefixed(byte space, byte[] key) {
        byte[] bytes = new byte[key.length + 1];
        bytes[0] = space;
        System.arraycopy(key, 0, bytes, 1, key.length);
        return bytes;
    }

    /** Sorted by the number first, which must not be negative. */
    static byte[] numbered(byte space, long number, byte[] rest) {
        return ByteBuffer.allocate(1 + Long.BYTES + rest.length)
                .put(space)
                .putLong(number)
                .put(rest)
                .array();
    }

    static byte[] numbered(byte space, long number) {
        return numbered(space, number, new byte[0]);
    }

    /** The smallest key that is greater than every key with this prefix, which begins with its space. */
    public static byte[] after(byte[] prefix) {
        int last = prefix.length - 1;
        while (prefix[last] == (byte) 0xff) {
            last--;
        }
        byte[] next = Arrays.copyOf(prefix, last + 1);
        next[last]++;
        return next;
    }

    /** Is shown stored keys with their records; false ends the scan. */
    interface Visitor {
        boolean visit(byte[] key, byte[] record) throws RocksDBException;
    }

    /** Visits what is stored under a prefix, in order. */
    static void scan(RocksDB db, byte[] prefix, Visitor visitor) throws RocksDBException {
        try (Range range = new Range(db, prefix)) {
            range.scan(visitor);
        }
    }

    /**
     * What is stored under a prefix at the moment of opening. Without the upper bound, RocksDB would walk through every
     * deleted record that follows the prefix.
     */
    static final class Range implements AutoCloseable {
        private final byte[] prefix;
        private final Slice end;
        private final ReadOptions options;
        private final RocksIterator stored;

        Range(RocksDB db, byte[] prefix) {
            this(db, prefix, null);
        }

        /** @param moment an earlier one than now */
        Range(RocksDB db, byte[] prefix, @Nullable Snapshot moment) {
            this.prefix = prefix;
            this.end = new Slice(after(prefix));
            this.options = new ReadOptions().setIterateUpperBound(end).setSnapshot(moment);
            this.stored = db.newIterator(options);
        }

        void scan(Visitor visitor) throws RocksDBException {
            scanFrom(prefix, visitor);
        }

        byte @Nullable [] firstFrom(byte[] start) throws RocksDBException {
            stored.seek(start);
            stored.status();
            return stored.isValid() ? stored.key() : null;
        }

        void scanFrom(byte[] start, Visitor visitor) throws RocksDBException {
            stored.seek(start);
            while (stored.isValid() && visitor.visit(stored.key(), stored.value())) {
                stored.next();
            }
            stored.status();
        }

        @Override
        public void close() {
            stored.close();
            options.close();
            end.close();
        }
    }

    /** Visits the rest of a space, in order. */
    static void scanFrom(RocksDB db, byte[] start, Visitor visitor) throws RocksDBException {
        try (Range range = new Range(db, new byte[] {start[0]})) {
            range.scanFrom(start, visitor);
        }
    }

    public static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }
}
