/**
 * Checkers of the guarantees other than linearizable registers. Each is a pure function from a history to a verdict with
 * counterexamples. Start at {@code Presence}.
 */
@NullMarked
package dev.minos.scenario.internal.describe.promise;

import org.jspecify.annotations.NullMarked;
