/** The build tool that writes the distribution archive. Start at {@link dev.minos.packaging.internal.Distribution}. */
@NullMarked
package dev.minos.packaging.internal;

import org.jspecify.annotations.NullMarked;
