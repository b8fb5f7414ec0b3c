package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.StoreFiles;
import java.nio.file.Path;
import net.bytebuddy.asm.Advice;

/** Ratis' own retry cache is like this. */
public final class SessionsNotInSnapshot extends PlantedBug {
    public SessionsNotInSnapshot() {
        super(
                "A snapshot omits the record of applied writes, so a late retry is applied again",
                Place.of("dev.minos.kv.raft.storage.LiveStore", "copy", 2),
                Hunt.by("repeated-after-snapshot.yaml").within(5).orAnyFailure());
    }

    @Advice.OnMethodExit
    static void end(@Advice.Return Path returned) {
        StoreFiles.loseSessions(returned);
    }
}
