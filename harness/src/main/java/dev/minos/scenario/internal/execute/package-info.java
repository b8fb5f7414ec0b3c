/**
 * Carries out a run: its cluster, its nemesis and its samplers. Start at {@code ScenarioRun}.
 *
 * <p><b>A write mode has its own keys and history</b> ({@code WriteModeClients}). A write mode is a way to write that
 * may be weaker, such as MongoDB's {@code w=1}. If its writes were in the workload's history, one lost write would make
 * every read mode look violated, and an acknowledgement from a deposed primary would count as progress. Each mode gets
 * a driver of its own, built from the system file with the mode's keys merged in, so drivers know nothing of write
 * modes.
 */
@NullMarked
package dev.minos.scenario.internal.execute;

import org.jspecify.annotations.NullMarked;
