/** The sentence that explains a violation. Not API. */
@NullMarked
package dev.minos.checker.internal.explain;

import org.jspecify.annotations.NullMarked;
