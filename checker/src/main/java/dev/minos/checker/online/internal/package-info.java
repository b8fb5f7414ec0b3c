/** The bounded-memory search behind the online checker. The package is not API. */
@NullMarked
package dev.minos.checker.online.internal;

import org.jspecify.annotations.NullMarked;
