/** Search and minimisation for any model. Start at {@link ModelSearch}. The package is not API. */
@NullMarked
package dev.minos.checker.internal.generic;

import org.jspecify.annotations.NullMarked;
