/** What the built-in models take a recorded operation to mean; start at {@code Conventions}. Not API. */
@NullMarked
package dev.minos.history.internal.convention;

import org.jspecify.annotations.NullMarked;
