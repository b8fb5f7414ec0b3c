/**
 * The client threads, which pace their requests and record them. Start at {@code Clients}.
 *
 * <p><b>The load follows the machine</b> ({@code Pace}). On a saturated machine, latencies describe the machine. A
 * scenario with a range as its {@code load} therefore scales its rates by CPU utilization, which also makes room for a
 * restarting node.
 */
@NullMarked
package dev.minos.scenario.internal.execute.client;

import org.jspecify.annotations.NullMarked;
