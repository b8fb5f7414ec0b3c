/**
 * The listening socket of the HTTP server. Start at {@link dev.minos.kv.server.Listener}.
 *
 * <p><b>The HTTP port keeps accepting under overload</b>, because only a request tells a peer from a client.
 * {@code Capacity} derives the limits, and {@code Admission} evicts connections without an authorized request.
 */
@NullMarked
package dev.minos.kv.server;

import org.jspecify.annotations.NullMarked;
