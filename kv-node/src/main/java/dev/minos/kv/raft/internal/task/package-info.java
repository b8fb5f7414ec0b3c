/** Periodic background tasks of a node. Not API. */
@NullMarked
package dev.minos.kv.raft.internal.task;

import org.jspecify.annotations.NullMarked;
