/** The ways in which a search draws faults at random, each a {@code Strategy}. */
@NullMarked
package dev.minos.scenario.internal.strategy;

import org.jspecify.annotations.NullMarked;
