/**
 * Tells one failure from another, so that a search and a replay can recognize a bug again. Start at {@code FailureKind}, and at
 * {@code CrashScan} for crashes.
 */
@NullMarked
package dev.minos.scenario.internal.judge.failure;

import org.jspecify.annotations.NullMarked;
