/**
 * Implements {@code minos cluster} and {@code minos fault}, which run a local cluster for experiments and inject faults
 * by hand. Start at {@code UpCommand}. The cluster itself is in {@link dev.minos.testbed.local}.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.cli.cluster;
