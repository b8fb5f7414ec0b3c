/** Escapes text, formats numbers and provides the frame of every page. The package is not API. */
@NullMarked
package dev.minos.report.internal.html;

import org.jspecify.annotations.NullMarked;
