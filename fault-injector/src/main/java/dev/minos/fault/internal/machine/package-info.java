/** Finds out which faults this machine supports. Start at {@link dev.minos.fault.internal.machine.Machine}. */
@NullMarked
package dev.minos.fault.internal.machine;

import org.jspecify.annotations.NullMarked;
