/**
 * The clusters that a system file describes. Start at {@link DescribedSystem}.
 *
 * <p>{@code DescribedCluster} is the part of a system that follows from its file. {@code DescribedSystem} adds nodes
 * that Minos starts, and {@code DrivenSystem} a cluster that is already running.
 */
@NullMarked
package dev.minos.drivers;

import org.jspecify.annotations.NullMarked;
