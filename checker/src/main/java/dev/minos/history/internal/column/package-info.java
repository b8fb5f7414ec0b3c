/**
 * The columns and value tables that store a history, and the {@link HistoryDraft} that fills them. The package is not
 * API.
 */
@NullMarked
package dev.minos.history.internal.column;

import org.jspecify.annotations.NullMarked;
