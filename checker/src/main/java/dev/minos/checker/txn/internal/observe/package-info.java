/**
 * Turns a history into writes, reads and version orders, and finds the anomalies that need no graph. Start with
 * {@code Observations}. The package is not API.
 */
@NullMarked
package dev.minos.checker.txn.internal.observe;

import org.jspecify.annotations.NullMarked;
