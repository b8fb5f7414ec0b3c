/**
 * Checkers of a store's guarantees other than linearizable registers: pure functions from a history to a verdict with
 * counterexamples. Start at {@link Presence}. Not API.
 */
@NullMarked
package dev.minos.scenario.internal.promise;

import org.jspecify.annotations.NullMarked;
