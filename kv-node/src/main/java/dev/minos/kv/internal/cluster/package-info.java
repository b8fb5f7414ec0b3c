/**
 * The identity of a cluster, and its check on the Raft channel. Start at {@link
 * dev.minos.kv.internal.cluster.ClusterIdentity}, which decides; {@link dev.minos.kv.internal.cluster.Stamp} is what
 * travels with each request.
 */
@NullMarked
package dev.minos.kv.internal.cluster;

import org.jspecify.annotations.NullMarked;
