/** The model of {@code minos check} with its initial values, and hints at options that would explain a violation. */
@NullMarked
package dev.minos.checker.internal.interpret;

import org.jspecify.annotations.NullMarked;
