/** Small helpers that the faults share. Not API. */
@NullMarked
package dev.minos.fault.internal.support;

import org.jspecify.annotations.NullMarked;
