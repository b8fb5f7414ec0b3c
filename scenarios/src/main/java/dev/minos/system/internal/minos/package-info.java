/** The adapter for Minos' own nodes. Not API. */
@NullMarked
package dev.minos.system.internal.minos;

import org.jspecify.annotations.NullMarked;
