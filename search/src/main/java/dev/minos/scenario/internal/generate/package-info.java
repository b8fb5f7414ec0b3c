/** Generates random scenarios for {@code minos search} and {@code nightly}. Not API. */
@NullMarked
package dev.minos.scenario.internal.generate;

import org.jspecify.annotations.NullMarked;
