/** The language of faults: its parser, the parts of a line, and what is known of each kind. Start at {@link FaultKind}. */
@NullMarked
package dev.minos.fault.internal.language;

import org.jspecify.annotations.NullMarked;
