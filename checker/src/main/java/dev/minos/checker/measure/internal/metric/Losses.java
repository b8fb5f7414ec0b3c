package dev.minos.checker.measure.internal.metric;

import dev.minos.checker.measure.internal.key.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * Lost writes, and values that should not exist.
 *
 * @param lost acknowledged writes whose value was never observed, although an operation that began later observed an
 *     older one. Either that was a successful cas, or nothing newer was ever observed: a reader that lags loses nothing
 * @param lostEvidence evidence of the first; null if there is none, and likewise for the other counts
 * @param resurrected observations of a value whose deletion had been acknowledged before they began
 * @param failedButSeen observations of a value whose only write was reported as definitely failed
 */
public record Losses(
        int lost,
        @Nullable Evidence lostEvidence,
        int resurrected,
        @Nullable Evidence resurrectedEvidence,
        int failedButSeen,
        @Nullable Evidence failedEvidence) {}
