/** Periodic background tasks of a node. Not API. */
@NullMarked
package dev.minos.kv.raft.task;

import org.jspecify.annotations.NullMarked;
