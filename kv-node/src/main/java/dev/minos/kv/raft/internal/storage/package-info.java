/** Log files, snapshots and recovery. Not API. */
@NullMarked
package dev.minos.kv.raft.internal.storage;

import org.jspecify.annotations.NullMarked;
