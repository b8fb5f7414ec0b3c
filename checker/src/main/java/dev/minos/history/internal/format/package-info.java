/** Readers and writers of history files. Not API. */
@NullMarked
package dev.minos.history.internal.format;

import org.jspecify.annotations.NullMarked;
