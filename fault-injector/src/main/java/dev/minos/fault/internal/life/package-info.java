/**
 * The life of the nodes' processes. A {@code ProcessLog} records what happened to them, {@code ExitRule} decides from that
 * record what is a crash, and the {@code Supervisor} restarts the nodes whose exit was not one. Not API.
 *
 * <p>{@code ExitRule} is a pure function of that record, so a table can test it. One {@code Supervisor} for each
 * cluster restarts excused nodes, and all waits for them share a {@code RecoveryDeadline}.
 */
@NullMarked
package dev.minos.fault.internal.life;

import org.jspecify.annotations.NullMarked;
