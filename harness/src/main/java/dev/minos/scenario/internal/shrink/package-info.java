/**
 * Reproduces a failed run and shrinks its faults, for {@code minos shrink} and {@code minos search}. Start at
 * {@code Reproducer}.
 */
@NullMarked
package dev.minos.scenario.internal.shrink;

import org.jspecify.annotations.NullMarked;
