/** The state machine of one Raft group, and the path of a write into its log. Not API. */
@NullMarked
package dev.minos.kv.raft.group;

import org.jspecify.annotations.NullMarked;
