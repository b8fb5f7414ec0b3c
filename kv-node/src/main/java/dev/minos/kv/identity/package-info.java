/**
 * Records which disk each node id belongs to, so that a node which lost its disk is not mistaken for its earlier
 * incarnation. Start at {@link dev.minos.kv.identity.Identities}.
 */
@NullMarked
package dev.minos.kv.identity;

import org.jspecify.annotations.NullMarked;
