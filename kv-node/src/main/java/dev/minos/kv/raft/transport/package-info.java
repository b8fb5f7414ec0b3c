/**
 * The gRPC interceptors and the log appender; most work around behaviour of Ratis. Start at {@code NodeAppender} and
 * {@code Observers}. Not API.
 */
@NullMarked
package dev.minos.kv.raft.transport;

import org.jspecify.annotations.NullMarked;
