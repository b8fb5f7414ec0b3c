/** The FUSE file system behind a disk that can lose power. Not API. */
@NullMarked
package dev.minos.fault.internal.disk.fuse;

import org.jspecify.annotations.NullMarked;
