/**
 * What the built-in models take a recorded operation to mean; start at {@code Conventions}. The package is not API.
 *
 * <p>{@code Conventions} writes that meaning into the columns, on which the fast engines work, and
 * {@code column.Originals} keeps each cell that it replaces. {@code ModelInput} gives every other model the recorded
 * operation, with the few conventions that {@code Model.verbatim} turns off.
 */
@NullMarked
package dev.minos.history.internal.convention;

import org.jspecify.annotations.NullMarked;
