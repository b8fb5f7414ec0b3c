/**
 * The state machine's logic for Consul's API, without any storage: attributes of keys, sessions and transactions. Start
 * at {@code Request}.
 *
 * <p><b>Consul's API is an adapter over the same keys.</b> All its writes are one kind of log command, and a session is
 * a lease whose keys are its locks. A key stores Consul's extra fields only if it has flags or was written through that
 * API. A blocking query must notice deletes, and Consul keeps tombstones for that. A node needs none: for each prefix,
 * it remembers in memory a log index after which no key was deleted, and rebuilds these from the watch history after a
 * restart ({@code Deletions}).
 */
@NullMarked
package dev.minos.kv.store.consul;

import org.jspecify.annotations.NullMarked;
