/**
 * A disk that simulates power failures: a file system in user space (FUSE) that tracks what has been made durable and
 * what has not, and that can be made slow, full or faulty.
 *
 * <p>Start at {@link dev.minos.fault.internal.disk.VolatileDisk}; the durability rules are in {@code Content} (bytes) and
 * {@code Tree} (names). {@code DiskServer} serves a disk that a testbed on another machine uses, as a
 * {@code RemoteDisk}.
 */
@NullMarked
package dev.minos.fault.internal.disk;

import org.jspecify.annotations.NullMarked;
