/**
 * The life of the nodes' processes. A {@code ProcessLog} records what happened to them, {@code ExitRule} decides from that
 * record what is a crash, and the {@code Supervisor} restarts the nodes whose exit was not one. Not API.
 */
@NullMarked
package dev.minos.fault.internal.life;

import org.jspecify.annotations.NullMarked;
