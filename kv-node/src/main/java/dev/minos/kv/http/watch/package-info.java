/**
 * Serves watches as server-sent events. Start at {@code WatchHandler}. Not API.
 *
 * <p><b>One scan serves all watches</b> ({@code Dispatcher}). It queues for each watch the ranges of the history that
 * hold its changes, so lag creates no further work. Watches that are behind share a second scan and a thread. An idle
 * watch takes its position from the scan, so compaction does not overtake it.
 */
@NullMarked
package dev.minos.kv.http.watch;

import org.jspecify.annotations.NullMarked;
