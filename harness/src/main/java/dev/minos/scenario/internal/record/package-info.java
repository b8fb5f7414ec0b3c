/** The files of a run, and the plain data that it records besides its history. Start at {@link RunDirectory}. Not API. */
@NullMarked
package dev.minos.scenario.internal.record;

import org.jspecify.annotations.NullMarked;
