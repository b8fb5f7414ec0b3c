package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.StoreFiles;
import java.nio.file.Path;
import net.bytebuddy.asm.Advice;

/** An installed snapshot loses keys, which affects only a node that has fallen behind. */
public final class SnapshotLosesKeys extends PlantedBug {
    public SnapshotLosesKeys() {
        super(
                "An installed snapshot loses every tenth key",
                Place.of("dev.minos.kv.raft.storage.LiveStore", "copy", 2),
                Hunt.by("catching-up.yaml"));
    }

    @Advice.OnMethodExit
    static void end(@Advice.Return Path returned) {
        StoreFiles.loseKeys(returned);
    }
}
