/** Builds the page of {@code minos check --report}. Start at {@link HistoryReport}. The package is not API. */
@NullMarked
package dev.minos.report.internal.history;

import org.jspecify.annotations.NullMarked;
