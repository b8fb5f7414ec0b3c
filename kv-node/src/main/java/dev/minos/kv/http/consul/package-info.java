/**
 * Consul's HTTP API for keys, sessions and transactions, under {@code /v1/}, over the node's own state machine. Start
 * at {@code ConsulApi}. Not API.
 */
@NullMarked
package dev.minos.kv.http.consul;

import org.jspecify.annotations.NullMarked;
