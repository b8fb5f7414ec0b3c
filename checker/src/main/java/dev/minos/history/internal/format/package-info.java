/**
 * Readers of history files, which record each operation as it is written; start at {@code HistoryFile}. The package is
 * not API.
 */
@NullMarked
package dev.minos.history.internal.format;

import org.jspecify.annotations.NullMarked;
