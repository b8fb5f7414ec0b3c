package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;

/** Consistent reads stay linearizable and default reads may be stale, so only the staleness bound shows it. */
public final class LeaseNeverEnds extends PlantedBug {
    public LeaseNeverEnds() {
        super(
                "A leader without a quorum serves default reads after its lease has ended",
                Place.of("dev.minos.kv.raft.read.LeaderLease", "isHeld", 0),
                Flaws.ReturnsTrue.class,
                Hunt.by("outlived-lease.yaml").orAnyFailure());
    }
}
