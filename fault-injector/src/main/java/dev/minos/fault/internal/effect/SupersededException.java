package dev.minos.fault.internal.effect;

/** Something else hit the node before a fault's effect could be seen. The fault counts as skipped. */
public final class SupersededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SupersededException(String message) {
        super(message);
    }
}
