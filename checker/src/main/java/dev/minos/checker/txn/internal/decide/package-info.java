/**
 * Decides each isolation level and chooses the anomalies to report. Start with {@code Decision}. The package is not
 * API.
 */
@NullMarked
package dev.minos.checker.txn.internal.decide;

import org.jspecify.annotations.NullMarked;
