/** Log files, snapshots and recovery. Not API. */
@NullMarked
package dev.minos.kv.raft.storage;

import org.jspecify.annotations.NullMarked;
