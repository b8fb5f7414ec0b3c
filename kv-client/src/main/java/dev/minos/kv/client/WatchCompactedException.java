package dev.minos.kv.client;

/** The changes after this cursor are compacted, or the cluster was replaced: list the keys again, as a {@link Mirror} does. */
public final class WatchCompactedException extends KvException {
    private static final long serialVersionUID = 1;

    WatchCompactedException(String message) {
        super(message);
    }
}
