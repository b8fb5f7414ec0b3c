/**
 * Client threads, pacing, recording and final reads. Not API.
 *
 * <p><b>The load follows the machine</b> ({@code Pace}). On a saturated machine, latencies describe the machine. A
 * scenario with a range as its {@code load} therefore scales its rates by CPU utilization, which also makes room for a
 * restarting node. A light load would leave new JVMs cold, so {@code Priming} warms small clusters first.
 */
@NullMarked
package dev.minos.scenario.internal.client;

import org.jspecify.annotations.NullMarked;
