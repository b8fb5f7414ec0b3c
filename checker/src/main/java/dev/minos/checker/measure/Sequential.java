package dev.minos.checker.measure;

import org.jspecify.annotations.Nullable;

/**
 * Whether each key by itself is sequentially consistent (Lamport 1979): some order of its operations explains it that
 * keeps the order of each process, real time or not. Says nothing of several keys together, which this property does
 * not compose to.
 *
 * @param reason why it is unknown; empty otherwise
 * @param evidence operations of which no order explains all, null unless violated
 */
public record Sequential(
        Answer answer, String reason, @Nullable Evidence evidence) {
    /** The three answers. */
    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }
}
