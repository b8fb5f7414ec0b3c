/**
 * Replicates the store with Raft, on Apache Ratis. Start at {@link dev.minos.kv.raft.RaftNode}; linearizable reads are
 * in {@link dev.minos.kv.raft.read.ReadIndex}; the mapping from an exception to a write's outcome is in
 * {@link dev.minos.kv.raft.Failure}.
 *
 * <p>{@code NodeAppender} and the package {@code inbound} keep four rules that do not hold in Ratis
 * (docs/findings/ratis-safety.md), and cannot be added from outside:
 *
 * <ol>
 *   <li>A new member is a learner until it has caught up. A node votes without consulting its list of members, and
 *       leaves only when a leader tells it to ({@code Departure}).
 *   <li>A late or repeated message changes nothing.
 *   <li>Only what is durable and verified is acknowledged, counted, installed or sent.
 *   <li>A transfer fails on silence, not on duration. A follower sends receipts while a large request arrives
 *       ({@code PeerStream}).
 * </ol>
 */
@NullMarked
package dev.minos.kv.raft;

import org.jspecify.annotations.NullMarked;
