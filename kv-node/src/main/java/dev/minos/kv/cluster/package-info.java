/**
 * The identity of a cluster, and its check on the Raft channel. Start at {@link
 * dev.minos.kv.cluster.ClusterIdentity}, which decides; {@link dev.minos.kv.cluster.Stamp} is what
 * travels with each request.
 */
@NullMarked
package dev.minos.kv.cluster;

import org.jspecify.annotations.NullMarked;
