/**
 * The log files and snapshots of a Raft group, and their recovery. Start at {@code LiveStore} for snapshots, and
 * {@code LogCheck} for the log. Not API.
 */
@NullMarked
package dev.minos.kv.raft.storage;

import org.jspecify.annotations.NullMarked;
