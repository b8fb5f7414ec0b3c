/**
 * Applies, verifies and heals faults. Start at the interface {@link dev.minos.fault.Effect}, then {@code ProcessEffect}
 * or {@code LinkEffect}. Not API.
 *
 * <p><b>A node's build is state of the cluster</b> ({@code Builds}), so no other fault knows of upgrades. The second
 * build is a node option of the scenario: replays keep it, and no other episode shares such a cluster.
 */
@NullMarked
package dev.minos.fault.internal.effect;

import org.jspecify.annotations.NullMarked;
