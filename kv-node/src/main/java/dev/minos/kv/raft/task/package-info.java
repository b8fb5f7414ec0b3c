/**
 * The periodic background tasks of a node. Each is a {@code Chore}; start at the constructor of {@code RaftNode}, which
 * lists them. Not API.
 */
@NullMarked
package dev.minos.kv.raft.task;

import org.jspecify.annotations.NullMarked;
