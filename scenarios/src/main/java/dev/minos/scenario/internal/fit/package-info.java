/** Adapts a scenario to what a system declares. Not API. */
@NullMarked
package dev.minos.scenario.internal.fit;

import org.jspecify.annotations.NullMarked;
