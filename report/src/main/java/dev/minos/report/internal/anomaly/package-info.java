/** Explains and draws anomalies. Start at {@link WhySection}. Not API. */
@NullMarked
package dev.minos.report.internal.anomaly;

import org.jspecify.annotations.NullMarked;
