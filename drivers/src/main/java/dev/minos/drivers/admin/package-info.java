/**
 * A store's own operations as faults. {@link Operation} is what the file says; {@link OperationEffect} runs one.
 *
 * <p>Scenarios and searches schedule such an operation, for example a compaction, like any other fault.
 */
@NullMarked
package dev.minos.drivers.admin;

import org.jspecify.annotations.NullMarked;
