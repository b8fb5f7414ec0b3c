/**
 * Holds the {@link Walk}, which is the main strategy for a replicated store, and the {@link Situation}s that measure
 * its coverage.
 */
@NullMarked
package dev.minos.search.replication;

import org.jspecify.annotations.NullMarked;
