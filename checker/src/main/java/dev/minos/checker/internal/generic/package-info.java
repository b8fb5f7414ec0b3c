/** Search and minimisation for any model. Start at {@link ModelSearch}. Not API. */
@NullMarked
package dev.minos.checker.internal.generic;

import org.jspecify.annotations.NullMarked;
