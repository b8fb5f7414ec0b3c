/** Holds a recorded run and computes its statistics for the page. Start at {@link Run}. The package is not API. */
@NullMarked
package dev.minos.report.internal.data;

import org.jspecify.annotations.NullMarked;
