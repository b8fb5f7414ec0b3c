/**
 * Readers of history files, which record each operation as it is written; start at {@code HistoryFile}. The package is
 * not API.
 *
 * <p>A syntax only fills a table, whose cells are whole numbers or codes in a dictionary of words. Scanners take the usual
 * records straight from the bytes, and leave the others to a general parser, which also explains mistakes. A reading then
 * turns the table into operations. The rules of {@code --field} work on a copy that shares the unchanged columns, and rows
 * that differ only in process, key and times are interpreted once.
 *
 * <p>A doubt's other reading starts from the same table. The exception is a large file of events in the order of their
 * lines, with only standard fields or with more than 32 MiB of values. It passes through the table in batches, which a
 * second thread interprets, and is read once more if a doubt needs it.
 */
@NullMarked
package dev.minos.history.internal.format;

import org.jspecify.annotations.NullMarked;
