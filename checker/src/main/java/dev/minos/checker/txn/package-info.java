/** Checks of transactions over many keys. Start with {@link dev.minos.checker.txn.Isolation}; docs/design/transactions.md has the theory. */
@NullMarked
package dev.minos.checker.txn;

import org.jspecify.annotations.NullMarked;
