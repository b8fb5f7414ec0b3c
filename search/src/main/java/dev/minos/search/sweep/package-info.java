/** Holds the strategy that tries each fault at each disk call in turn, and its records. Start at {@link Sweep}. */
@NullMarked
package dev.minos.search.sweep;

import org.jspecify.annotations.NullMarked;
