/**
 * The engines of each built-in model. The sub-packages implement them. Start at {@link Engines}. The package is not
 * API.
 */
@NullMarked
package dev.minos.checker.internal;

import org.jspecify.annotations.NullMarked;
