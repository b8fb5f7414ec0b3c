/** Growable columns of primitives, in which a history is stored. Not API. */
@NullMarked
package dev.minos.history.internal.column;

import org.jspecify.annotations.NullMarked;
