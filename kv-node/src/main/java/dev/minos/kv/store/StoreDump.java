package dev.minos.kv.store;

import static dev.minos.kv.store.state.Spaces.APPLIED;

import dev.minos.kv.backup.BackupReader;
import dev.minos.kv.backup.BackupWriter;
import dev.minos.kv.store.state.DiskFullException;
import dev.minos.kv.store.state.NativeLibrary;
import dev.minos.kv.store.state.Spaces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/**
 * Copies a store to and from a backup, record by record and without interpreting records. Only the cluster's identity and
 * the watch history are left out, since a restored cluster has its own, and the index that the store rebuilds.
 */
public final class StoreDump {
    /**
     * Added to the log index on restore, for the versions and fencing tokens that the old cluster issued after the
     * backup. It counts only if the index that {@link #move} is given does not exceed the backup's.
     */
    private static final long INDEX_GAP = 1_000_000_000;

    private static final byte[] EVENT_STATE = {Spaces.META, 'e'};
    private static final int OPEN_FILES = 32;
    private static final long WRITE_BUFFER_BYTES = 16 << 20;
    /** For the files that a checkpoint copies, of which the manifest is the largest. */
    private static final long CHECKPOINT_BYTES = 2 << 20;

    private StoreDump() {}

    /** Hard-links the store's current state into a directory that does not exist yet. Any thread that reads the store. */
    public static Path freeze(Store store, Path directory) {
        try (Checkpoint checkpoint = Checkpoint.create(store.db())) {
            requireRoomForCheckpoint(store.db());
            checkpoint.createCheckpoint(directory.toString());
            return directory;
        } catch (IOException | RocksDBException e) {
            throw new StoreException("freezing the store for a backup failed", e);
        }
    }

    /** A checkpoint flushes the write buffers. If that fails, RocksDB rejects every write, and the node must stop. */
    static void requireRoomForCheckpoint(RocksDB db) throws IOException {
        requireRoom(db, 0);
    }

    /** Throws unless the disk has room for a checkpoint and for this many further bytes. */
    static void requireRoom(RocksDB db, long bytes) throws IOException {
        try {
            long needed = bytes + db.getLongProperty("rocksdb.cur-size-all-mem-tables") + CHECKPOINT_BYTES;
            long free = Path.of(db.getName()).toFile().getUsableSpace();
            if (free < needed) {
                throw new DiskFullException(free, needed);
            }
        } catch (RocksDBException e) {
            throw new IOException("the store's size cannot be read: " + e.getMessage(), e);
        }
    }

    /** Writes a frozen store as the next group of a backup. */
    public static void write(Path frozen, BackupWriter backup) throws IOException {
        try (Options options = new Options().setMaxOpenFiles(OPEN_FILES);
                RocksDB db = RocksDB.openReadOnly(options, frozen.toString());
                ReadOptions uncached = new ReadOptions().setFillCache(false);
                RocksIterator records = db.newIterator(uncached)) {
            byte[] applied = db.get(APPLIED);
            if (applied == null) {
                backup.beginGroup(Position.START.term(), Position.START.index());
            } else {
                ByteBuffer position = ByteBuffer.wrap(applied);
                backup.beginGroup(position.getLong(), position.getLong());
            }
            for (records.seekToFirst(); records.isValid(); records.next()) {
                byte[] key = records.key();
                if (isCopied(key)) {
                    backup.record(key, records.value());
                }
            }
            records.status();
            backup.endGroup();
        } catch (RocksDBException e) {
            throw new IOException("reading the store for a backup failed: " + e.getMessage(), e);
        }
    }

    private static boolean isCopied(byte[] key) {
        return key[0] != Spaces.EVENT
                && key[0] != Spaces.CLUSTER
                && key[0] != Spaces.HEAD
                && !Arrays.equals(key, APPLIED)
                && !Arrays.equals(key, EVENT_STATE);
    }

    /**
     * Makes a snapshot from the next group of a backup.
     *
     * @param work a new directory for RocksDB, which the caller deletes
     * @param snapshot does not exist yet
     * @return the snapshot's position in the log of the restored cluster
     */
    public static Position read(BackupReader backup, Path work, Path snapshot) throws IOException {
        BackupReader.GroupStart start = backup.beginGroup();
        Position position = new Position(Math.max(1, start.term()), Math.max(0, start.index()) + INDEX_GAP);
        NativeLibrary.load();
        try (Options options = new Options()
                        .setCreateIfMissing(true)
                        .setMaxOpenFiles(OPEN_FILES)
                        .setWriteBufferSize(WRITE_BUFFER_BYTES)
                        .setCompressionType(CompressionType.LZ4_COMPRESSION);
                RocksDB db = RocksDB.open(options, work.toString());
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                Checkpoint checkpoint = Checkpoint.create(db)) {
            for (BackupReader.StoreRecord next = backup.next(); next != null; next = backup.next()) {
                if (next.key()[0] != Spaces.CLUSTER) {
                    db.put(unlogged, next.key(), next.value());
                }
            }
            begin(db, unlogged, position);
            checkpoint.createCheckpoint(snapshot.toString());
            return position;
        } catch (RocksDBException e) {
            throw new IOException("writing the store failed: " + e.getMessage(), e);
        }
    }

    /** Where a snapshot that {@link #read} made belongs if its cluster is to begin at an index. It never goes back. */
    public static Position moved(Position restored, long index) {
        return index > restored.index() - INDEX_GAP ? new Position(restored.term(), index) : restored;
    }

    /** Links the files of a snapshot that {@link #read} made into a new one, at another position. */
    public static void move(Path restored, Position position, Path snapshot) throws IOException {
        NativeLibrary.load();
        try (Options options = new Options().setMaxOpenFiles(OPEN_FILES).setDisableAutoCompactions(true);
                RocksDB db = RocksDB.open(options, restored.toString());
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                Checkpoint checkpoint = Checkpoint.create(db)) {
            begin(db, unlogged, position);
            checkpoint.createCheckpoint(snapshot.toString());
        } catch (RocksDBException e) {
            throw new IOException("preparing the restored store failed: " + e.getMessage(), e);
        }
    }

    private static void begin(RocksDB db, WriteOptions options, Position position) throws RocksDBException {
        db.put(options, APPLIED, longs(position.term(), position.index()));
        // No events, and all before the snapshot are forgotten: a watch of the old cluster cannot resume here.
        db.put(options, EVENT_STATE, longs(0, 0, position.index()));
    }

    private static byte[] longs(long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return bytes.array();
    }
}
