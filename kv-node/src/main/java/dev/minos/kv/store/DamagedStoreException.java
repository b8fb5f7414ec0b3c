package dev.minos.kv.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** A file of a store or snapshot is missing, or differs from what was written. The message names the file. */
public final class DamagedStoreException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedStoreException(String message) {
        super(message);
    }

    /** The damage that caused a failure, whether {@link StoreCheck} or RocksDB found it; null for any other failure. */
    public static @Nullable String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Status status = cause instanceof RocksDBException rocks ? rocks.getStatus() : null;
            if (cause instanceof DamagedStoreException
                    || (status != null && status.getCode() == Status.Code.Corruption)) {
                return cause.getMessage();
            }
        }
        return null;
    }
}
