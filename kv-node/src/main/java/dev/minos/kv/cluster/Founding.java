package dev.minos.kv.cluster;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Whether an empty node may found a cluster. It cannot tell a first start from a lost disk, so it needs an order, {@code POST
 * /init}. The order is neither a setting nor stored, so it cannot apply to a later start. Any thread.
 */
public final class Founding {
    public static final String ADVICE =
            "this node is empty and waits: is its volume mounted? To found a new cluster, send"
                    + " POST /init to it and to its --peers; to enter an existing one, start it with --join";

    private final AtomicReference<State> state = new AtomicReference<>(State.NOT_NEEDED);

    private enum State {
        NOT_NEEDED,
        AWAITED,
        ORDERED
    }

    /** Call it before the node listens. */
    public void require() {
        state.set(State.AWAITED);
    }

    /** False if this node does not wait for an order. It can be repeated until the node has its cluster. */
    public boolean order() {
        return state.compareAndSet(State.AWAITED, State.ORDERED) || state.get() == State.ORDERED;
    }

    public boolean isAwaited() {
        return state.get() == State.AWAITED;
    }

    /** The node has its cluster. */
    public void end() {
        state.set(State.NOT_NEEDED);
    }
}
