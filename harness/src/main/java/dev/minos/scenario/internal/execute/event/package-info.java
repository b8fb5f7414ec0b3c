/**
 * Detects what happens in a cluster during a run, such as elections and restarts, for triggers and for {@code events.jsonl}.
 * Start at {@code EventMonitor}.
 */
@NullMarked
package dev.minos.scenario.internal.execute.event;

import org.jspecify.annotations.NullMarked;
