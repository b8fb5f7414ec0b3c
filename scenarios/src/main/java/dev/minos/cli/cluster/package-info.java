/**
 * {@code minos cluster} and {@code minos fault}: a cluster to play with, and its faults by hand. Start at {@code UpCommand}; the cluster itself is in {@link dev.minos.system.local}.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.cli.cluster;
