/** One key as the measures see it: its operations, times and versions. Not API. */
@NullMarked
package dev.minos.checker.measure.internal.key;

import org.jspecify.annotations.NullMarked;
