/** The listening socket of the HTTP server. Start at {@link dev.minos.kv.internal.server.Listener}. */
@NullMarked
package dev.minos.kv.internal.server;

import org.jspecify.annotations.NullMarked;
