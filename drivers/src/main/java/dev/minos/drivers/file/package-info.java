/** Reads the sections of a system file and reports mistakes with their lines. Not API. */
@NullMarked
package dev.minos.drivers.file;

import org.jspecify.annotations.NullMarked;
