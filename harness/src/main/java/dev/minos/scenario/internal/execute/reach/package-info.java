/**
 * Counts the situations that a scenario is meant to test, and waits until they have arisen. Start at {@code Conditions}.
 */
@NullMarked
package dev.minos.scenario.internal.execute.reach;

import org.jspecify.annotations.NullMarked;
