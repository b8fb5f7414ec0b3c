package dev.minos.kv.store.txn;

import dev.minos.kv.store.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The result of one operation of a transaction.
 *
 * @param existed whether the key had a value just before this operation
 * @param read what a get returned; null for an absent key and for other operations
 */
public record OperationResult(boolean existed, @Nullable Entry read) {}
