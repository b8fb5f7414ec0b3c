/** Speaks HTTP to a store as its system file describes. Not API. */
@NullMarked
package dev.minos.system.described.internal;

import org.jspecify.annotations.NullMarked;
