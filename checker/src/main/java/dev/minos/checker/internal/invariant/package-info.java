/**
 * Invariants that are weaker than linearizability and need no search: counter bounds, a set's final read. The package
 * is not API.
 */
@NullMarked
package dev.minos.checker.internal.invariant;

import org.jspecify.annotations.NullMarked;
