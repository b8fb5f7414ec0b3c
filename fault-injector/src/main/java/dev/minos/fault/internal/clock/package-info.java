/** Sets and reads a faked wall clock, on this machine or on a host. Not API. */
@NullMarked
package dev.minos.fault.internal.clock;

import org.jspecify.annotations.NullMarked;
