/**
 * Injects faults inside a node to test Raft: it delays, drops or rejects messages of other members, slows or breaks the
 * log's disk, blocks elections, or exits in the middle of an operation. This code runs only in a node that was started
 * with {@code --failpoints}.
 *
 * <p>Start at {@link dev.minos.kv.failpoint.Failpoints}; {@link dev.minos.kv.failpoint.Rule} lists the possible rules.
 */
@NullMarked
package dev.minos.kv.failpoint;

import org.jspecify.annotations.NullMarked;
