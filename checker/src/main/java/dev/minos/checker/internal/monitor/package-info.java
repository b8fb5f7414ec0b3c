/**
 * Near-linear engines for appends, sets, queues, mutexes, counters and multi-registers. Start at {@link Monitors}. The
 * package is not API.
 */
@NullMarked
package dev.minos.checker.internal.monitor;

import org.jspecify.annotations.NullMarked;
