/**
 * A node of the key-value store, in three layers: HTTP, Raft and the store. Start at {@link dev.minos.kv.NodeMain},
 * then {@link dev.minos.kv.KvNode}, which ties the layers together.
 */
@NullMarked
package dev.minos.kv;

import org.jspecify.annotations.NullMarked;
