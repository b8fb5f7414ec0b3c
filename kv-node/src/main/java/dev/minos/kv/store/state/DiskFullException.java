package dev.minos.kv.store.state;

import java.io.IOException;

/** A snapshot or backup was not begun because the disk has no room for it. The store is unharmed. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    public DiskFullException(long freeBytes, long neededBytes) {
        super("the data directory's disk is full: a snapshot or backup needs " + (neededBytes >> 10) + " KiB, and "
                + (freeBytes >> 10) + " KiB are free");
    }
}
