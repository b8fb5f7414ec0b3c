/** Computes each consistency measure. Start at {@link ModeMeasurement}. Not API. */
@NullMarked
package dev.minos.checker.measure.internal.metric;

import org.jspecify.annotations.NullMarked;
