/** Runs a private copy of a user's Compose project and injects faults into its containers. Start at {@code ComposeSystem}. */
@NullMarked
package dev.minos.drivers.compose;

import org.jspecify.annotations.NullMarked;
