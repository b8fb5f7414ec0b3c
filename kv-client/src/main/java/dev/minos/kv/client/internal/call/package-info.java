/**
 * The parts that the client's calls share: settings, endpoints, connections, threads, idempotency keys and JSON. Start at
 * {@code Endpoints} and {@code Exchange}. Not API.
 */
@NullMarked
package dev.minos.kv.client.internal.call;

import org.jspecify.annotations.NullMarked;
