/**
 * The files of a run, and the plain data that it records besides its history. Start at {@code RunDirectory} for the files, and at
 * {@code RunRecord} for the data.
 */
@NullMarked
package dev.minos.scenario.internal.record;

import org.jspecify.annotations.NullMarked;
