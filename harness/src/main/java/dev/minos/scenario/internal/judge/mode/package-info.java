/**
 * Checks the history of one read mode, against the scenario's expectation and against what the system claims for the mode.
 * Start at {@code Judge}.
 */
@NullMarked
package dev.minos.scenario.internal.judge.mode;

import org.jspecify.annotations.NullMarked;
