/**
 * Histories with one operation per row: the names of the columns, the cells of CSV, and times. Start at {@link
 * dev.minos.history.internal.rows.Row}. Not part of the API.
 */
@NullMarked
package dev.minos.history.internal.rows;

import org.jspecify.annotations.NullMarked;
