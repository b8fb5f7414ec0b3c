/** A store's own operations as faults. {@link Operation} is what the file says; {@link OperationEffect} runs one. */
@NullMarked
package dev.minos.system.described.internal.admin;

import org.jspecify.annotations.NullMarked;
