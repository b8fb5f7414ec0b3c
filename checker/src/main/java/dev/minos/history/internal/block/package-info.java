/** Reads a stream in blocks of bytes, which the scanners take apart. The package is not API. */
@NullMarked
package dev.minos.history.internal.block;

import org.jspecify.annotations.NullMarked;
