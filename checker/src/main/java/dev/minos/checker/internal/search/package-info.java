/**
 * Depth-first and breadth-first search for a linearization of a register, and the brute-force oracle. The package is
 * not API.
 */
@NullMarked
package dev.minos.checker.internal.search;

import org.jspecify.annotations.NullMarked;
