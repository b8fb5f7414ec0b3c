/** Sets and reads a faked wall clock, on this machine or on a remote host. Start at {@code ClockControl}. Not API. */
@NullMarked
package dev.minos.fault.internal.clock;

import org.jspecify.annotations.NullMarked;
