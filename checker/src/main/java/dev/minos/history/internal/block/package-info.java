/**
 * Reads a stream in blocks, whose records are scanned ahead of the reader on other cores. Start at {@link
 * dev.minos.history.internal.block.Blocks}. Not API.
 */
@NullMarked
package dev.minos.history.internal.block;

import org.jspecify.annotations.NullMarked;
