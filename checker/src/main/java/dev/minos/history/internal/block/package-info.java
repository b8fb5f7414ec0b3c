/** Reads a stream in blocks of bytes, which the scanners take apart. Not API. */
@NullMarked
package dev.minos.history.internal.block;

import org.jspecify.annotations.NullMarked;
