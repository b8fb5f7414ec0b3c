/**
 * How a run failed ({@link FailureKind}), and which faults go beyond what its store promises ({@link Hazards}). Not API.
 */
@NullMarked
package dev.minos.scenario.internal.failure;

import org.jspecify.annotations.NullMarked;
