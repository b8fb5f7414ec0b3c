package dev.minos.scenario.internal.generate;

/** What happens before the first leader of a chain is struck. The logs then differ when the election begins. */
enum Opening {
    /** A follower is away and falls behind. */
    LAGGARD,
    NONE,
    /** The followers get entries that the leader does not know them to have. */
    DEAF_LEADER,
    /** Replies take longer and longer, so that the leader has no reason to step down. */
    LATE_REPLIES,
    /** The followers crash, and the leader is gone before it can repair what they have lost. */
    CRASHED_FOLLOWERS
}
