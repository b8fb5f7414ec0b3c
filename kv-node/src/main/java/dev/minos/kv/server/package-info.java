/** The listening socket of the HTTP server. Start at {@link dev.minos.kv.server.Listener}. */
@NullMarked
package dev.minos.kv.server;

import org.jspecify.annotations.NullMarked;
