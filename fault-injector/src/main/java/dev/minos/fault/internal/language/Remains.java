package dev.minos.fault.internal.language;

/** What may be left of a fault after it is healed. */
public enum Remains {
    /** It heals without trace, so the next scenario of a suite may use the cluster. */
    NOTHING,
    /** Members, connections, clocks, limits or failpoints may differ from those of a fresh cluster. */
    STATE,
    /** A disk or the memory has failed the node, which may log errors. */
    ERRORS,
    /** Files are not as the node wrote them. */
    DAMAGED_FILES,
    /** The node is back with an earlier copy of its files. */
    OLD_FILES,
    /** The node's data is gone until it has rejoined. */
    NO_FILES;

    /** Of a line in a log of faults; {@link #STATE} if this release does not know its verb. */
    public static Remains of(String line) {
        return FaultKind.find(line).map(FaultKind::remains).orElse(STATE);
    }

    /** Whether a correct node may log errors about it. */
    public boolean excusesErrors() {
        return this == ERRORS || this == DAMAGED_FILES || this == OLD_FILES;
    }
}
