/**
 * The ways in which a search chooses faults, each a {@code Strategy}. {@link Sweep} tries every disk call in turn, and
 * the others draw at random.
 */
@NullMarked
package dev.minos.scenario.internal.strategy;

import org.jspecify.annotations.NullMarked;
