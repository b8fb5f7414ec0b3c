package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;

/** Applies a retried write again. */
public final class AppliedTwice extends PlantedBug {
    public AppliedTwice() {
        super(
                "A write that is retried with the same Idempotency-Key is applied again",
                Place.of("dev.minos.kv.store.state.Sessions", "recall", 3),
                Flaws.ReturnsNull.class,
                Hunt.by("retries").showing("applied-twice"));
    }
}
