package dev.minos.fault.internal.language;

/** What a fault takes from the cluster while it is active. */
public enum Impact {
    PAUSES,
    /** The nodes are down, and start on healing. */
    ENDS,
    /** The nodes may exit, and then start on healing. */
    MAY_END,
    /** The nodes run again once the fault is injected. */
    RESTARTS,
    CUTS_LINKS,
    /** Connections open but carry no data. */
    STALLS_LINKS,
    DEGRADES_LINKS,
    ADDS_MEMBER,
    REMOVES_MEMBER,
    /** Nobody can say what is left, so no rule counts on a healthy majority meanwhile. */
    OTHER;

    /** Of a line in a log of faults; {@link #OTHER} if this release does not know its verb. */
    public static Impact of(String line) {
        return FaultKind.find(line).map(FaultKind::impact).orElse(OTHER);
    }

    /** Whether its nodes answer nothing until it is healed. */
    public boolean stopsNodes() {
        return this == PAUSES || this == ENDS;
    }

    /** Whether its nodes have certainly restarted once it is healed. */
    public boolean restartsNodes() {
        return this == ENDS || this == RESTARTS;
    }

    public boolean mayStartNodesOnHealing() {
        return this == ENDS || this == MAY_END;
    }

    public boolean mayRestartNodes() {
        return restartsNodes() || mayStartNodesOnHealing();
    }

    public boolean silencesLinks() {
        return this == CUTS_LINKS || this == STALLS_LINKS;
    }

    public boolean isOnLinks() {
        return silencesLinks() || this == DEGRADES_LINKS;
    }
}
