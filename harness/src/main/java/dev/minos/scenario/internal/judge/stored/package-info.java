/**
 * Writes {@code verdict.json}, and reads the directory of a run of any release. Start at {@code RecordedRun}, through which the
 * report and the search see a run.
 */
@NullMarked
package dev.minos.scenario.internal.judge.stored;

import org.jspecify.annotations.NullMarked;
