/**
 * Transactions over several keys: what they consist of ({@link dev.minos.kv.internal.txn.Transaction}), what they do to
 * a given state ({@link dev.minos.kv.internal.txn.Evaluation}) and their JSON form. Not API.
 */
@NullMarked
package dev.minos.kv.internal.txn;

import org.jspecify.annotations.NullMarked;
