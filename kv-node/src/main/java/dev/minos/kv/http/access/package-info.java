/**
 * The code that the HTTP handlers share: authorization, reading bodies, and the paths of reads and writes to the Raft
 * groups. Start at {@code Reads} and {@code Writes}. Not API.
 *
 * <p><b>A write is authorized by the keys of its log command</b> ({@code Guard}), so every route gets the same check.
 * Revoking a lease deletes keys that the command does not name. The leader therefore checks those keys in its own
 * state, and drops the command if a conflicting entry reaches the log first ({@code CheckedWrites}). Checking on every
 * replica would need a new log format.
 */
@NullMarked
package dev.minos.kv.http.access;

import org.jspecify.annotations.NullMarked;
