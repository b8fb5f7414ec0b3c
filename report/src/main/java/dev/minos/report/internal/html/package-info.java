/** Escaping, the page frame and number formats. Not API. */
@NullMarked
package dev.minos.report.internal.html;

import org.jspecify.annotations.NullMarked;
