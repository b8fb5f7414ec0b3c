/** Adapts a scenario to what a system declares. Start at {@link Fitting}. The package is not API. */
@NullMarked
package dev.minos.testbed.fit;

import org.jspecify.annotations.NullMarked;
