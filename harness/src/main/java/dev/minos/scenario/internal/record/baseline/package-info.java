/**
 * What Minos observes of a healthy store before it injects a fault: which nodes serve each request, how the others refuse,
 * and how much load the store bears. Start at {@code Baseline}.
 *
 * <p><b>No rule guesses a store's design from the failures of a run.</b> {@code BaselineMeter} asks every node of a new
 * cluster, {@code ServiceTally} adds what the clients see before the first fault, and the final checks demand no more
 * than that. {@code LoadFit} keeps the scenarios that Minos chooses within the measured {@code Capacity}.
 */
@NullMarked
package dev.minos.scenario.internal.record.baseline;

import org.jspecify.annotations.NullMarked;
