/** Checks of invariants that are weaker than linearizability and need no search: counter bounds and a set's final read. */
@NullMarked
package dev.minos.checker.internal.invariant;

import org.jspecify.annotations.NullMarked;
