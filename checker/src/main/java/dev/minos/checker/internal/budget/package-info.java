/** The time, memory and steps that a search may spend. */
@NullMarked
package dev.minos.checker.internal.budget;

import org.jspecify.annotations.NullMarked;
