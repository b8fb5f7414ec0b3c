/**
 * Clients that use more of the node's API. The built-in workloads read and write a register with one request each.
 * These clients use retries, pages, versions, batches or expiring keys for it, so that a register's history also shows
 * most bugs in those features. Each class is a value for {@code --system}: healthy nodes with such clients. Start at
 * {@link dev.minos.bugs.client.Manner}.
 */
@NullMarked
package dev.minos.bugs.client;

import org.jspecify.annotations.NullMarked;
