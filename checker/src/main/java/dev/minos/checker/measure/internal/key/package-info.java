/** One key as the measures see it: its operations, times and versions. The package is not API. */
@NullMarked
package dev.minos.checker.measure.internal.key;

import org.jspecify.annotations.NullMarked;
