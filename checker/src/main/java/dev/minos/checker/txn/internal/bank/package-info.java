/** What the reads of a bank history show. Start with {@code BankReads}. The package is not API. */
@NullMarked
package dev.minos.checker.txn.internal.bank;

import org.jspecify.annotations.NullMarked;
