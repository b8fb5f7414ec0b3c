/** The bounded-memory search behind the online checker. Not API. */
@NullMarked
package dev.minos.checker.online.internal;

import org.jspecify.annotations.NullMarked;
