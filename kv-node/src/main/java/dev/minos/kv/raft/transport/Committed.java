package dev.minos.kv.raft.transport;

import dev.minos.kv.store.Position;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** The newest position and members that a replica knows to be committed, also from before its last start. Any thread. */
public final class Committed {
    private volatile Position position = Position.START;
    private volatile LogEntryProto members = LogEntryProto.getDefaultInstance();

    public void advance(Position applied) {
        if (applied.index() > position.index()) {
            position = applied;
        }
    }

    public void advance(LogEntryProto appliedMembers) {
        members = appliedMembers;
    }

    LogEntryProto members() {
        return members;
    }

    Position get() {
        return position;
    }
}
