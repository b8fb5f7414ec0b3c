/**
 * The FUSE file system behind a disk that can lose power. Start at {@code Session}, which reads the kernel's requests,
 * and {@code Operations}, which executes them. Not API.
 */
@NullMarked
package dev.minos.fault.internal.disk.fuse;

import org.jspecify.annotations.NullMarked;
