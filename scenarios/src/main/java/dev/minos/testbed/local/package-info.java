/**
 * Runs the user's one local cluster for experiments. The cluster runs in one process, which other terminals find
 * through a {@link dev.minos.testbed.local.StateFile} and talk to over loopback.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.testbed.local;
