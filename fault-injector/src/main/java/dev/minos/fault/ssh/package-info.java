/**
 * Injects faults into the processes, links, disks and files of nodes on remote hosts, over SSH. It implements the same
 * interfaces as the local faults. Start at {@link dev.minos.fault.ssh.RemoteHost}.
 */
@NullMarked
package dev.minos.fault.ssh;

import org.jspecify.annotations.NullMarked;
