/** The search's strategy of crash points. Start at {@link dev.minos.search.internal.crash.CrashPoints}. */
@NullMarked
package dev.minos.search.internal.crash;

import org.jspecify.annotations.NullMarked;
