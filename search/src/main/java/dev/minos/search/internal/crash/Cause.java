package dev.minos.search.internal.crash;

/** What brings a step about, the easiest to repeat first. */
enum Cause {
    LOAD,
    OPERATION,
    RESTART,
    /** The recovery from a crash at another step. */
    CRASH_POINT,
    /** An election, or a node that catches up. */
    ABSENCE
}
