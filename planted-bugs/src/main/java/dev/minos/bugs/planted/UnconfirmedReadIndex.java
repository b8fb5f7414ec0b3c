package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;

/** What Ratis 3.3.0 does itself, though only now and then (docs/findings/README.md). */
public final class UnconfirmedReadIndex extends PlantedBug {
    public UnconfirmedReadIndex() {
        super(
                "The leader serves consistent reads without confirming its leadership with a quorum",
                Place.of("dev.minos.kv.raft.read.ReadIndex", "hasMajorities", 1),
                Flaws.ReturnsTrue.class,
                Hunt.by("cut-leader.yaml"));
    }
}
