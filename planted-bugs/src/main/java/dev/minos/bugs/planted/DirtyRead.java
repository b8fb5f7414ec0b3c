package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.StoreInside;
import net.bytebuddy.asm.Advice;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.statemachine.TransactionContext;

/**
 * The leader returns a value that its followers do not have yet, and keeps it if the write is never committed. Both need
 * a read while a write is uncommitted, so the scenario makes commits slow.
 */
public final class DirtyRead extends PlantedBug {
    public DirtyRead() {
        super(
                "The leader applies a write before it is committed",
                Place.of("dev.minos.kv.raft.group.KvStateMachine", "preAppendTransaction", 1),
                Hunt.by("uncommitted.yaml"));
    }

    @Advice.OnMethodExit
    static void end(@Advice.FieldValue("store") Object store, @Advice.Argument(0) TransactionContext transaction) {
        RaftClientRequest request = transaction.getClientRequest();
        if (request != null) {
            StoreInside.write(store, request.getMessage().getContent().toByteArray());
        }
    }
}
