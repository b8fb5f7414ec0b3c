/** The dependency graph of transactions and its cycles. Start with {@code DependencyGraph}. The package is not API. */
@NullMarked
package dev.minos.checker.txn.internal.graph;

import org.jspecify.annotations.NullMarked;
