/** Explains why a described cluster is not ready, and decides when waiting is pointless. Start at {@code StartupWatch}. */
@NullMarked
package dev.minos.drivers.startup;

import org.jspecify.annotations.NullMarked;
