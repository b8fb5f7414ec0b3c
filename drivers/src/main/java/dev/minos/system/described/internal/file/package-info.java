/** Reads the sections of a system file and reports mistakes with their lines. Not API. */
@NullMarked
package dev.minos.system.described.internal.file;

import org.jspecify.annotations.NullMarked;
