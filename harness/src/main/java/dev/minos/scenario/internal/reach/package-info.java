/** Counts the situations that a scenario is for, and waits until they have arisen. */
@NullMarked
package dev.minos.scenario.internal.reach;

import org.jspecify.annotations.NullMarked;
