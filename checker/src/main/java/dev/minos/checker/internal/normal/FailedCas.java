package dev.minos.checker.internal.normal;

/** What a failed cas implies about the state. */
public enum FailedCas {
    /** The value differed if the error is a mismatch; otherwise nothing is implied. The default. */
    MISMATCH,
    /** The value differed, whatever the error: for histories of other tools in which fail means a mismatch. */
    OBSERVE,
    /** Nothing is implied. */
    IGNORE
}
