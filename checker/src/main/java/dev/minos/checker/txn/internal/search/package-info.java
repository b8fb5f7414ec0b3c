/** Searches the version orders that a history leaves open. Start with {@code VersionSearch}. The package is not API. */
@NullMarked
package dev.minos.checker.txn.internal.search;

import org.jspecify.annotations.NullMarked;
