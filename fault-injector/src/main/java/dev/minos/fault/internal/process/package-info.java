/** Resource limits and clocks of local processes. Not API. */
@NullMarked
package dev.minos.fault.internal.process;

import org.jspecify.annotations.NullMarked;
