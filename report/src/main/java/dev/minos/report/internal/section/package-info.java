/** One class for each part of the page. Start at {@link RunSection}. Not API. */
@NullMarked
package dev.minos.report.internal.section;

import org.jspecify.annotations.NullMarked;
