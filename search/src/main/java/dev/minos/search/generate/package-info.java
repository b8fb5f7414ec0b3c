/** Generates random scenarios for {@code minos search} and {@code nightly}. Not API. */
@NullMarked
package dev.minos.search.generate;

import org.jspecify.annotations.NullMarked;
