/** A store's own operations as faults. {@link Operation} is what the file says; {@link OperationEffect} runs one. */
@NullMarked
package dev.minos.drivers.admin;

import org.jspecify.annotations.NullMarked;
