package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.store.Position;

/** The newest position that a replica knows to be committed, also from before its last start. One thread advances it. */
public final class Committed {
    private volatile Position position = Position.START;

    public void advance(Position applied) {
        if (applied.index() > position.index()) {
            position = applied;
        }
    }

    Position get() {
        return position;
    }
}
