/**
 * Confirms the leadership for a read. Start at {@code ReadIndex}. Not API.
 *
 * <p><b>{@code consistent} is our own ReadIndex.</b> Ratis' linearizable reads can be stale
 * (docs/findings/ratis-stale-linearizable-reads.md). Our leader confirms a read only with replies to heartbeats that it
 * built after the read arrived.
 *
 * <p><b>{@code default} is our own leader lease</b> ({@code ReadLease}). It rests on the followers' promise not to vote
 * ({@code VotePromise}), and a read after it is confirmed. Ratis checks its quorum only while no writes arrive, so each
 * request also checks that the node still acts as the leader ({@code LeaderLease}).
 */
@NullMarked
package dev.minos.kv.raft.read;

import org.jspecify.annotations.NullMarked;
