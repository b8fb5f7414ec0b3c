/** The page of {@code minos check --report}. Start at {@link HistoryReport}. Not API. */
@NullMarked
package dev.minos.report.internal.history;

import org.jspecify.annotations.NullMarked;
