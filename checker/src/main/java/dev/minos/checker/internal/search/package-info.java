/** Depth-first and breadth-first search for a linearization of a register, and the brute-force oracle. Not API. */
@NullMarked
package dev.minos.checker.internal.search;

import org.jspecify.annotations.NullMarked;
