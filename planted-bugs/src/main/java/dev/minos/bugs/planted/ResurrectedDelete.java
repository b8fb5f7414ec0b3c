package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.StoreFiles;
import java.nio.file.Path;
import net.bytebuddy.asm.Advice;

/** Merges a snapshot into the store instead of replacing it, so deleted keys reappear. */
public final class ResurrectedDelete extends PlantedBug {
    public ResurrectedDelete() {
        super(
                "A snapshot is merged into the store instead of replacing it, so deleted keys reappear",
                Place.of("dev.minos.kv.raft.storage.LiveStore", "copy", 2),
                Hunt.by("catching-up.yaml").within(5));
    }

    @Advice.OnMethodExit
    static void end(@Advice.Argument(0) Path store, @Advice.Return Path returned) {
        StoreFiles.merge(returned, store);
    }
}
