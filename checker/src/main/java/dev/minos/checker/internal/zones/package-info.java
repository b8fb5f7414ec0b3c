/** The near-linear engine for registers whose values are written once. Start at {@link Zones}. Not API. */
@NullMarked
package dev.minos.checker.internal.zones;

import org.jspecify.annotations.NullMarked;
