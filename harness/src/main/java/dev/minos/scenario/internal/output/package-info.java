/** Writes the result files of a run. Not API. */
@NullMarked
package dev.minos.scenario.internal.output;

import org.jspecify.annotations.NullMarked;
