package dev.minos.testbed;

import dev.minos.scenario.internal.shrink.Replay;

/** How the nodes of a command's runs are joined. */
public enum Links {
    /** By packets where a fault of the scenario, or the system itself, needs them; by proxies otherwise. */
    AS_NEEDED,
    /** By packets, in network namespaces. */
    PACKETS,
    /** By packets that are kept in each run's directory. */
    CAPTURED;

    /** As in the run that is done again. */
    public static Links of(Replay replay) {
        return replay.packets() ? PACKETS : AS_NEEDED;
    }
}
