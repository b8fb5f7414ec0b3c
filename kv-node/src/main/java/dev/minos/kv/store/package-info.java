/**
 * The replicated state machine. Start at {@link dev.minos.kv.store.Store}, which keeps the keys on disk. It applies
 * each {@link dev.minos.kv.store.Command} in log order, one at a time, and returns a {@link dev.minos.kv.store.Result}.
 * The package knows nothing of Raft or HTTP, and no result depends on a local clock.
 */
@NullMarked
package dev.minos.kv.store;

import org.jspecify.annotations.NullMarked;
