/**
 * The records of a file as columns of numbers, whatever their syntax. Start at
 * {@link dev.minos.history.internal.table.Table}. The package is not API.
 */
@NullMarked
package dev.minos.history.internal.table;

import org.jspecify.annotations.NullMarked;
