/** Holds the strategies with which a search draws random faults. Each implements {@code Strategy}. */
@NullMarked
package dev.minos.search.strategy;

import org.jspecify.annotations.NullMarked;
