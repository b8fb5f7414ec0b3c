package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.store.Result;
import net.bytebuddy.asm.Advice;

/** The store rejects a compare-and-set, but the response reports success. */
public final class RefusalTakenForSuccess extends PlantedBug {
    public RefusalTakenForSuccess() {
        super(
                "A compare-and-set mismatch returns 200",
                Place.of("dev.minos.kv.http.handler.KeyHandler", "written", 4),
                Hunt.by("healthy"));
    }

    @Advice.OnMethodEnter
    static void begin(@Advice.Argument(value = 3, readOnly = false) Result result) {
        if (result instanceof Result.Refused) {
            result = new Result.Done(result.index(), true, false);
        }
    }
}
