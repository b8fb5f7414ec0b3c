package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import java.util.Arrays;
import net.bytebuddy.asm.Advice;

/** Two keys share one storage location. */
public final class SharedPlace extends PlantedBug {
    public SharedPlace() {
        super(
                "Keys with the same first two bytes overwrite each other",
                Place.of("dev.minos.kv.store.state.Spaces", "data", 1),
                Hunt.by("halves"));
    }

    @Advice.OnMethodEnter
    static void begin(@Advice.Argument(value = 0, readOnly = false) byte[] key) {
        key = Arrays.copyOf(key, Math.min(2, key.length));
    }
}
