/** Computes each consistency measure. Start at {@link ModeMeasurement}. The package is not API. */
@NullMarked
package dev.minos.checker.measure.internal.metric;

import org.jspecify.annotations.NullMarked;
