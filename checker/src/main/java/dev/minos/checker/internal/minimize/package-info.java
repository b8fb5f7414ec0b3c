/** Minimises counterexamples for registers. Start at {@link Minimizer}. Not API. */
@NullMarked
package dev.minos.checker.internal.minimize;

import org.jspecify.annotations.NullMarked;
