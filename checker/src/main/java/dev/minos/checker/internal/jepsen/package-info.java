/**
 * The invariants of Jepsen's and Maelstrom's queue, set, counter, id and log tests, with their figures.
 * docs/reference/invariants.md defines them. The package is not API.
 */
@NullMarked
package dev.minos.checker.internal.jepsen;

import org.jspecify.annotations.NullMarked;
