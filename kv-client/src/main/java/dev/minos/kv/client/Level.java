package dev.minos.kv.client;

import java.util.Locale;

/** How fresh the result of a read must be. */
public enum Level {
    /** Linearizable: a majority has confirmed the leader after the request arrived. Costs one round between nodes. */
    CONSISTENT,
    /**
     * The leader's state, without a quorum while its lease lasts. It can be stale if the nodes' {@code --leader-lease} is raised.
     */
    DEFAULT,
    /** The state of the node that receives the request, however old. */
    STALE;

    /** The name in the HTTP API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The level of this name.
     *
     * @throws IllegalArgumentException in one sentence, when there is none
     */
    public static Level parse(String text) {
        for (Level level : values()) {
            if (level.text().equals(text)) {
                return level;
            }
        }
        throw new IllegalArgumentException("unknown level '" + text + "': expected consistent, default or stale");
    }
}
