/**
 * A store's own administrative operations, such as a compaction, which scenarios and searches schedule like any other
 * fault. Start at {@link Operation}, which the system file describes; {@link OperationEffect} runs one.
 */
@NullMarked
package dev.minos.drivers.admin;

import org.jspecify.annotations.NullMarked;
