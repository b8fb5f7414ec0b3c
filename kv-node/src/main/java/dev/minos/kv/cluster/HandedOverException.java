package dev.minos.kv.cluster;

/** A leader was asked to remove itself, and has transferred the leadership. Its successor must now be asked. */
public final class HandedOverException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public HandedOverException() {
        super("this node has transferred the leadership, and has not been removed yet");
    }
}
