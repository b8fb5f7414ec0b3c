/**
 * The language of faults: its parser, the parts of a line, and the properties of each kind. Start at {@link FaultKind}.
 */
@NullMarked
package dev.minos.fault.internal.language;

import org.jspecify.annotations.NullMarked;
