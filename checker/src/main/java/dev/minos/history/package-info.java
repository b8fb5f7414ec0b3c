/**
 * Histories of client operations: as columns in memory ({@link dev.minos.history.History}), event by event
 * ({@link dev.minos.history.HistoryBuilder}), recorded while it happens ({@link dev.minos.history.Recorder}) and in
 * files ({@link dev.minos.history.Histories}).
 *
 * <p>Any package may depend on this one. This package depends on nothing but Jackson's streaming core and Commons IO,
 * and is independent of the checkers.
 */
@NullMarked
package dev.minos.history;

import org.jspecify.annotations.NullMarked;
