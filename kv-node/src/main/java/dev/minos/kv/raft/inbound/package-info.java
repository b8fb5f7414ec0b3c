/**
 * Handles the Raft requests that other nodes send. Start at {@link dev.minos.kv.raft.inbound.RaftService}. Not API.
 *
 * <p>Two rules hold for every request: one that is late or repeated changes nothing, and a reply acknowledges only what
 * is durable and verified.
 */
@NullMarked
package dev.minos.kv.raft.inbound;

import org.jspecify.annotations.NullMarked;
