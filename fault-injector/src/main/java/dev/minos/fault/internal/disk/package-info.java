/**
 * A disk that simulates power failures: a file system in user space (FUSE) that tracks what has been made durable and
 * what has not, and that can be made slow, full or faulty.
 *
 * <p>Start at {@link dev.minos.fault.internal.disk.VolatileDisk}; the durability rules are in {@code Content} (bytes) and
 * {@code Tree} (names). {@code DiskServer} serves a disk that a testbed on another machine uses, as a
 * {@code RemoteDisk}.
 *
 * <p><b>FUSE without a FUSE library.</b> Disk faults speak the kernel's protocol through JNA. The binding for Java 17,
 * {@code jnr-fuse} 0.5.8, needs the superseded libfuse 2 and cannot leave an fsync pending without blocking a thread,
 * which a torn write requires. The mount lives in the testbed's mount namespace, so it does not survive a SIGKILL. The
 * kernel does not pass {@code sync} and {@code syncfs} to such a mount, so a seccomp filter reports them
 * ({@code SyncCalls}); a preloaded library would miss Go programs. {@code FileCallsIT} compares random calls on the
 * disk and on a real directory. Minos probes its disks from threads with their own descriptor table
 * ({@code FileProbe}), because a killed process that waits for its own file system would never end. {@code ProbesIT}
 * compares the same calls and faults with and without probes.
 */
@NullMarked
package dev.minos.fault.internal.disk;

import org.jspecify.annotations.NullMarked;
