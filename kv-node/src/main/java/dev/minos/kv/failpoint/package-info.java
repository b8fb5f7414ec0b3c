/**
 * Faults inside a node, to test Raft under them: messages of other members are delayed, lost or refused, the log's disk
 * is slow or broken, no election begins, the process exits in the middle of an operation. Only a node that was started
 * with {@code --failpoints} has any of it; nothing here is reached otherwise.
 *
 * <p>Start at {@link dev.minos.kv.failpoint.Failpoints}; {@link dev.minos.kv.failpoint.Rule} lists
 * the possible rules.
 */
@NullMarked
package dev.minos.kv.failpoint;

import org.jspecify.annotations.NullMarked;
