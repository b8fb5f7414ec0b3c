/** The gRPC interceptors and the log appender; most work around behaviour of Ratis. Not API. */
@NullMarked
package dev.minos.kv.raft.transport;

import org.jspecify.annotations.NullMarked;
