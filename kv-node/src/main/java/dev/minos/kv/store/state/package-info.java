/** Applies commands to the replicated state in RocksDB. Start at {@link Commands}. Not API. */
@NullMarked
package dev.minos.kv.store.state;

import org.jspecify.annotations.NullMarked;
