package dev.minos.kv.cluster;

/** A membership change or a transfer that definitely had no effect, and may succeed later. */
public final class ChangeRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Reason reason;

    /** Why. */
    public enum Reason {
        /** Another change is in progress. */
        BUSY,
        /** The new node did not answer, or stopped catching up. */
        JOIN_FAILED
    }

    public ChangeRejectedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
