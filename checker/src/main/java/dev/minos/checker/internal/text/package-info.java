/** How explanations name values, keys and operations. The package is not API. */
@NullMarked
package dev.minos.checker.internal.text;

import org.jspecify.annotations.NullMarked;
