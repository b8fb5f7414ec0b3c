package dev.minos.kv.cluster;

/** A membership change or a leadership transfer that is invalid for the current members, or a join that was cancelled. */
public final class InvalidChangeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InvalidChangeException(String message) {
        super(message);
    }
}
