/**
 * Checks a run while it is in progress, in memory bounded by the operations in flight: start with
 * {@link dev.minos.checker.online.OnlineChecker}. The package depends on {@code dev.minos.history} and on the result
 * types of {@code dev.minos.checker}; any package may depend on it.
 */
@NullMarked
package dev.minos.checker.online;

import org.jspecify.annotations.NullMarked;
