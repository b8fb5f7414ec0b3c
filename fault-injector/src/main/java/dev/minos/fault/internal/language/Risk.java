package dev.minos.fault.internal.language;

/** What a fault may lead to, apart from its direct {@link Impact}. */
public enum Risk {
    NEITHER,
    FAILOVER,
    LATENT,
    FAILOVER_AND_LATENT;

    /** Whether a node may not hear its leader in time. A search spares a store that does not promise safe failovers. */
    public boolean mayCauseFailover() {
        return this == FAILOVER || this == FAILOVER_AND_LATENT;
    }

    /** Whether it often does harm that only a later recovery shows. A search then ends the episode with a crash. */
    public boolean isLatent() {
        return this == LATENT || this == FAILOVER_AND_LATENT;
    }
}
