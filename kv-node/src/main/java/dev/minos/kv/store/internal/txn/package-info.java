/** Evaluates the transactions of {@code POST /txn}. Not API. */
@NullMarked
package dev.minos.kv.store.internal.txn;

import org.jspecify.annotations.NullMarked;
