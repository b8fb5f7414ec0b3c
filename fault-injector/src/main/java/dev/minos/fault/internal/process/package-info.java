/**
 * Resource limits and clocks of local processes. Start at {@code Limits} and {@code LocalClock}; {@code ProcessGroup}
 * runs a node of several processes. Not API.
 */
@NullMarked
package dev.minos.fault.internal.process;

import org.jspecify.annotations.NullMarked;
