package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import net.bytebuddy.asm.Advice;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;

/** Acknowledges log entries without an fsync. */
public final class FsyncLeftOut extends PlantedBug {
    public FsyncLeftOut() {
        super(
                "A node acknowledges log entries that it has not fsynced",
                Place.of("dev.minos.kv.raft.group.RatisKeys", "log", 2),
                Hunt.by("unsync-drop-all").within(6));
    }

    @Advice.OnMethodExit
    static void end(@Advice.Argument(0) RaftProperties keys) {
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(keys, true);
    }
}
