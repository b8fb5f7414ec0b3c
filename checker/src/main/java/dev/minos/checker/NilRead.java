package dev.minos.checker;

/** The meaning of a successful read that returned nil (null). */
public enum NilRead {
    /** The key was absent; a counter was zero, a set or a text empty. The default. */
    ABSENT,
    /** The value is not known, so the read is legal in any state. Knossos' registers take it this way. */
    ANY
}
