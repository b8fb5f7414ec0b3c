/** Adapts a scenario to what a system declares. Not API. */
@NullMarked
package dev.minos.testbed.fit;

import org.jspecify.annotations.NullMarked;
