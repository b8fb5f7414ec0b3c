/** The ways in which a search draws faults at random, each a {@code Strategy}. */
@NullMarked
package dev.minos.search.strategy;

import org.jspecify.annotations.NullMarked;
