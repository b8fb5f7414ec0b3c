/**
 * What a run is to do: its timing, its policy, and the faults that go beyond a store's promises. Its sub-packages read scenario
 * files and define the built-in workloads. Start at {@code RunPolicy}.
 *
 * <p>The internal packages follow the life of a run: {@code describe}, {@code record}, {@code judge}, {@code explain},
 * {@code execute} and {@code shrink}. Each depends only on those before it. {@code execute} comes late because a run checks
 * its history while it goes on, and writes its verdict at the end.
 */
@NullMarked
package dev.minos.scenario.internal.describe;

import org.jspecify.annotations.NullMarked;
