package dev.minos.checker.measure;

import dev.minos.checker.measure.internal.key.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * Whether each key by itself is sequentially consistent (Lamport 1979): its operations have a legal order that respects
 * the order of each process, but not necessarily real time. The property is not compositional, so this implies nothing
 * about several keys together.
 *
 * @param reason why it is unknown; empty otherwise
 * @param evidence operations that have no such order; null unless violated
 */
public record Sequential(
        Answer answer, String reason, @Nullable Evidence evidence) {
    /** The three possible results. */
    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }
}
