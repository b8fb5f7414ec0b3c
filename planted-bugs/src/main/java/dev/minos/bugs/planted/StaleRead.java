package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;

/** Serves a consistent read without contacting a quorum. */
public final class StaleRead extends PlantedBug {
    public StaleRead() {
        super(
                "A consistent read is served from local state without contacting a quorum",
                Place.of("dev.minos.kv.http.access.Reads", "confirmed", 1),
                Flaws.DoesNotWait.class,
                Hunt.by("isolated-leader"));
    }
}
