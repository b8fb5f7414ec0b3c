package dev.minos.kv.client;

/** The changes after this cursor are compacted, or the cluster was replaced: use {@link KvClient#listAndWatch}. */
public final class WatchCompactedException extends KvException {
    private static final long serialVersionUID = 1;

    WatchCompactedException(String message) {
        super(message);
    }
}
