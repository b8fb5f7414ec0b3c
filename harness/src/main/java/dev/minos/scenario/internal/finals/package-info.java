/** The checks at the end of a run: recovery, loss and convergence. Start at {@code FinalChecks}. Not API. */
@NullMarked
package dev.minos.scenario.internal.finals;

import org.jspecify.annotations.NullMarked;
