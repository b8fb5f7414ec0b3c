/**
 * Start-up of a node: options, the data directory and admission to the cluster. Start at {@code NodeParts}. Not API.
 */
@NullMarked
package dev.minos.kv.startup;

import org.jspecify.annotations.NullMarked;
