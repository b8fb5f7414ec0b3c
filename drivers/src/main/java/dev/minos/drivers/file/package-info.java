/**
 * Reads the sections of a system file and reports mistakes with their lines. Start at {@code SystemFile}, which calls
 * these readers. Not API.
 */
@NullMarked
package dev.minos.drivers.file;

import org.jspecify.annotations.NullMarked;
