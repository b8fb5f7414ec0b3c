/** Measures {@code minos search} for docs/evidence/search.md. */
@NullMarked
package dev.minos.bugs.search;

import org.jspecify.annotations.NullMarked;
