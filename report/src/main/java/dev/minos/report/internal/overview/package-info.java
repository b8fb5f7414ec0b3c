/**
 * Builds the top of a report: the outcome, the system under test, and the overview of a suite. Start at
 * {@link Summary}. The package is not API.
 */
@NullMarked
package dev.minos.report.internal.overview;

import org.jspecify.annotations.NullMarked;
