/**
 * {@code minos cluster} and {@code minos fault}: a local cluster for experiments, and manual fault injection. Start at
 * {@code UpCommand}; the cluster itself is in {@link dev.minos.testbed.local}.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.cli.cluster;
