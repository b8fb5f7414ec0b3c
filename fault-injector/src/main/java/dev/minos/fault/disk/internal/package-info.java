/** The FUSE file system behind a disk that can lose power. Not API. */
@NullMarked
package dev.minos.fault.disk.internal;

import org.jspecify.annotations.NullMarked;
