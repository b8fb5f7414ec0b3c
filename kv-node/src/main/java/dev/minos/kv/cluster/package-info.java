/**
 * The identity of a cluster, and its check on the Raft channel. Start at {@link dev.minos.kv.cluster.ClusterIdentity},
 * which decides whether a request belongs to the cluster; each request carries a {@link dev.minos.kv.cluster.Stamp}.
 *
 * <p><b>A new data format is used only after every member has confirmed that it supports it</b> ({@code FormatGate}).
 * From then on, Raft requests carry a mark that older builds reject, so that no node receives a command that it cannot
 * apply. Each command is written in the oldest format that can express it.
 *
 * <p><b>Every Raft request carries the cluster's identity</b> ({@code ClusterIdentity}). Names and addresses repeat
 * between clusters, and an HTTP check can be bypassed.
 *
 * <p><b>Three rules guard against mistakes with disks.</b> A member is an id and a disk, and each request names the
 * disk that it is meant for ({@code Disks}). A group is created once, so Ratis never formats storage or takes members
 * from flags ({@code GroupCreation}); only {@code GroupMigration} infers anything from the files of older builds. A
 * node that knows that it is wrong stops ({@code DiskCheck}, {@code NewFounder}, {@code VolumeWatch}). The manual
 * (docs/reference/node-operation.md) has the cases.
 */
@NullMarked
package dev.minos.kv.cluster;

import org.jspecify.annotations.NullMarked;
