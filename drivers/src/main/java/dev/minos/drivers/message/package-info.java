/** Maelstrom's message bodies and error codes, one JSON object a line. Start at {@code Bodies}. Not API. */
@NullMarked
package dev.minos.drivers.message;

import org.jspecify.annotations.NullMarked;
