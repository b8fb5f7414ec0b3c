package dev.minos.bugs;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.Store;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The database inside a node's store, for a bug that bypasses the store. It uses reflection, because correct code has
 * no such access; a field that no longer exists causes an exception in the node, which then does not serve.
 */
public final class StoreInside {
    private static final byte DATA = 1;

    private StoreInside() {}

    /**
     * Puts the changes of unconditional writes where reads find them.
     *
     * @param live the node's {@code LiveStore}
     */
    public static void write(Object live, byte[] command) {
        try (WriteOptions withoutLog = new WriteOptions().setDisableWAL(true)) {
            Store store = (Store) field(live, "store");
            RocksDB db = (RocksDB) field(store, "db");
            for (Change change : unconditionalChanges(CommandCodec.decode(command))) {
                put(db, withoutLog, change, store.applied().index() + 1);
            }
        } catch (IOException | RocksDBException | ReflectiveOperationException e) {
            throw new IllegalStateException("the bug could not access the store", e);
        }
    }

    /** On a busy node most writes share their log entry with others. */
    private static List<Change> unconditionalChanges(Command command) {
        if (command instanceof Command.Shared shared) {
            return shared.commands().stream()
                    .flatMap(each -> unconditionalChanges(each).stream())
                    .toList();
        }
        List<Command.Write> writes = command instanceof Command.Together together
                ? together.writes()
                : command instanceof Command.Write write ? List.of(write) : List.of();
        return writes.stream()
                .filter(write -> write.conditions().isEmpty())
                .flatMap(write -> write.changes().stream())
                .toList();
    }

    private static void put(RocksDB db, WriteOptions options, Change change, long version) throws RocksDBException {
        byte[] key = ByteBuffer.allocate(1 + change.key().length)
                .put(DATA)
                .put(change.key())
                .array();
        byte[] value = change.value();
        if (value == null) {
            db.delete(options, key);
            return;
        }
        ByteBuffer record = ByteBuffer.allocate(2 * Long.BYTES + value.length);
        db.put(
                options,
                key,
                record.putLong(version).putLong(Change.NEVER).put(value).array());
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
