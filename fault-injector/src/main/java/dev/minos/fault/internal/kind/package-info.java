/** The kinds of fault and what other modules may know about each. Start with {@code FaultKind}. */
@NullMarked
package dev.minos.fault.internal.kind;

import org.jspecify.annotations.NullMarked;
