/** Connects scenarios to Minos' own nodes. Not API. */
@NullMarked
package dev.minos.scenario.internal.builtin;

import org.jspecify.annotations.NullMarked;
