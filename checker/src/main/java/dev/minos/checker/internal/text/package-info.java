/** How explanations name values, keys and operations. Not API. */
@NullMarked
package dev.minos.checker.internal.text;

import org.jspecify.annotations.NullMarked;
