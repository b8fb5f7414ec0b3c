/** The sentence that explains a violation. The package is not API. */
@NullMarked
package dev.minos.checker.internal.explain;

import org.jspecify.annotations.NullMarked;
