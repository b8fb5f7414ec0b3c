/** The time, memory and steps that a search may spend. The package is not API. */
@NullMarked
package dev.minos.checker.internal.budget;

import org.jspecify.annotations.NullMarked;
