/** Minimises counterexamples for registers. Start at {@link Minimizer}. The package is not API. */
@NullMarked
package dev.minos.checker.internal.minimize;

import org.jspecify.annotations.NullMarked;
