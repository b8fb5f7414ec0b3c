/** ReadIndex: confirms leadership for a linearizable read. Not API. */
@NullMarked
package dev.minos.kv.raft.read;

import org.jspecify.annotations.NullMarked;
