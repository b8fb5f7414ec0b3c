/**
 * Independent helpers that the faults share, such as {@link Waiting}, {@link Durations} and {@link InParallel}. Not
 * API.
 */
@NullMarked
package dev.minos.fault.internal.support;

import org.jspecify.annotations.NullMarked;
