/**
 * Injects and heals faults in the processes, links and files of a cluster. Start at {@link dev.minos.fault.Fault},
 * which lists the faults, then {@link dev.minos.fault.Injector}; a cluster is an implementation of
 * {@link dev.minos.fault.Cluster}.
 *
 * <p><b>Local nodes do not outlive the testbed.</b> A shell process ({@link ProcessGuard}) holds a pipe to the
 * testbed's JVM. When the pipe breaks, it kills the nodes by process id and start time.
 */
@NullMarked
package dev.minos.fault;

import org.jspecify.annotations.NullMarked;
