/**
 * The text of a history file before any format is applied: compression, encodings and line ends
 * ({@link dev.minos.history.internal.text.TextInput}), size limits, and error messages. The package is not API.
 */
@NullMarked
package dev.minos.history.internal.text;

import org.jspecify.annotations.NullMarked;
