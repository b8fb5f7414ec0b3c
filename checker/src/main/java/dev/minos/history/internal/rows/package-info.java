/**
 * Histories with one operation per row: the names of the columns, the cells of CSV, and times. Start at
 * {@link dev.minos.history.internal.rows.Row}. The package is not API.
 */
@NullMarked
package dev.minos.history.internal.rows;

import org.jspecify.annotations.NullMarked;
