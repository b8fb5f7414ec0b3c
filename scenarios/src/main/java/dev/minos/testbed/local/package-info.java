/**
 * One cluster of this user on this machine, for experiments: it runs in one process, which other terminals find by a
 * {@link dev.minos.testbed.local.StateFile} and talk to over loopback.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.testbed.local;
