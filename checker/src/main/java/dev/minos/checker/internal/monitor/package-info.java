/** Near-linear engines for appends, sets, queues, mutexes and counters. Start at {@link Monitors}. Not API. */
@NullMarked
package dev.minos.checker.internal.monitor;

import org.jspecify.annotations.NullMarked;
