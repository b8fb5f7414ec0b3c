package dev.minos.kv.store;

/**
 * With which other commands a command may share a log entry. Commands of one entry read the keys as they were before it, so
 * they share it only if their keys are known to differ.
 */
public enum Sharing {
    /** A node's own command, which is proposed at once. */
    NEVER,
    /** A client's command that needs its own entry. */
    ALONE,
    /** Commands that name all their keys. */
    NAMED_KEYS,
    /** Plain puts and deletes of Consul's API, which become one of its transactions. */
    CONSUL_PUTS,
    /** No key is attached to two leases. */
    REVOCATIONS,
    /** No key is locked by two sessions. */
    SESSION_ENDS;

    /** Returns this, if the log has a format in which such commands share entries. */
    Sharing since(int format, int logFormat) {
        return logFormat >= format ? this : ALONE;
    }
}
