package dev.minos.kv.store;

import java.io.IOException;

/** A file of a store or snapshot is missing, or differs from what was written. The message names the file. */
public final class DamagedStoreException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedStoreException(String message) {
        super(message);
    }
}
