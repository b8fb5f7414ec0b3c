/** Evaluates the transactions of {@code POST /txn}. Start at {@code Evaluation}. Not API. */
@NullMarked
package dev.minos.kv.store.txn;

import org.jspecify.annotations.NullMarked;
