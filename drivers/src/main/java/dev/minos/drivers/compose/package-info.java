/**
 * Runs a private copy of a user's Compose project and injects faults into its containers. Start at {@code
 * ComposeSystem}.
 *
 * <p>The containers survive a SIGKILL of the testbed; the next run removes them.
 */
@NullMarked
package dev.minos.drivers.compose;

import org.jspecify.annotations.NullMarked;
