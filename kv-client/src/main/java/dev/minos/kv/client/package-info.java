/**
 * A synchronous and asynchronous Java client of the node's HTTP API. Start at {@link dev.minos.kv.client.KvClient}. The
 * package uses no class of Raft, of the server or of the store.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.kv.client;
