/** The page of a search. Not API. */
@NullMarked
package dev.minos.report.internal.search;

import org.jspecify.annotations.NullMarked;
