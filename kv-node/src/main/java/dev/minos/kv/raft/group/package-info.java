/**
 * The state machine of one Raft group, and the path of a write into its log. Start at {@code KvStateMachine} and
 * {@code WriteBatcher}; {@code Join} adds a node to the group. Not API.
 *
 * <p><b>Writes share log entries (group commit).</b> An entry costs the cluster 1.5 to 3.5 ms of CPU time (measured on
 * 0.4.0), whatever it holds. Writes that arrive while an entry is in flight therefore wait briefly and share the next
 * one ({@code WriteBatcher}). So do transactions and renewals. No two commands of an entry have the same client or name
 * the same key, even to read it, so each is decided as if it were alone. A version is a log index, so different keys
 * can have the same version.
 *
 * <p><b>One measure says whether a member works</b> ({@code Delays}): how long log entries wait for it, compared with a
 * quorum. Ratis notices no slow or hung disk. Health, hand-over ({@code LeaderCheck}), transfers, balancing and lease
 * expiry all use this measure, and safety never depends on it.
 */
@NullMarked
package dev.minos.kv.raft.group;

import org.jspecify.annotations.NullMarked;
