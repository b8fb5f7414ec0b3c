/** The faults that the machine supports: start at {@link dev.minos.fault.internal.machine.Machine}. */
@NullMarked
package dev.minos.fault.internal.machine;

import org.jspecify.annotations.NullMarked;
