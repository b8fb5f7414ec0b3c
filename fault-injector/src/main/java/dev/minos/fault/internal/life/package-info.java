/**
 * Records, judges and restarts the nodes' processes. Start at {@code ProcessLog}, which records their starts, signals
 * and exits. Not API.
 *
 * <p>{@code ExitRule} decides which exits are crashes. It is a pure function of that record, so a table can test it.
 * One {@code Supervisor} for each cluster restarts the nodes whose exit is excused, and all waits for them share a
 * {@code RecoveryDeadline}.
 */
@NullMarked
package dev.minos.fault.internal.life;

import org.jspecify.annotations.NullMarked;
