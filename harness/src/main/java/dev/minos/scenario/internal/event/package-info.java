/**
 * Detects what happens in a cluster during a run, such as elections and restarts, for triggers and for
 * {@code events.jsonl}. Start at {@link dev.minos.scenario.internal.event.EventMonitor}.
 */
@NullMarked
package dev.minos.scenario.internal.event;

import org.jspecify.annotations.NullMarked;
