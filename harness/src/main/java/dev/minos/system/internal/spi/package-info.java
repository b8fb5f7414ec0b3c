/**
 * What the systems of other modules share with the harness beyond its public interfaces. Not API.
 *
 * <p><b>What our clients do is evidence</b> ({@code Sends}). Drivers and workloads report each further send of an
 * operation, and mark a request that they withheld. {@code FurtherSends} adds the first to any checker's anomalies, and
 * {@code Silences} keeps the second out of stalls. {@code DriverContractIT} runs every driver against one misbehaving
 * stand-in.
 *
 * <p>A wrapper of a system extends {@code ForwardingSystem}, so that it cannot hide a method, and
 * {@code ForwardingSystem.find} sees optional interfaces through it.
 */
@NullMarked
package dev.minos.system.internal.spi;

import org.jspecify.annotations.NullMarked;
