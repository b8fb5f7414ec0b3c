/** How explanations name values, keys and operations. */
@NullMarked
package dev.minos.checker.internal.text;

import org.jspecify.annotations.NullMarked;
