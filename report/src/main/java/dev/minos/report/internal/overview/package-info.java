/** The top of a report: outcome, system under test, and what a suite shows before its scenarios. Start at {@link Summary}. Not API. */
@NullMarked
package dev.minos.report.internal.overview;

import org.jspecify.annotations.NullMarked;
