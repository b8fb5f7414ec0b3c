/** The directory of a search: its journals, and what they add up to. Not API. */
@NullMarked
package dev.minos.scenario.internal.search;

import org.jspecify.annotations.NullMarked;
