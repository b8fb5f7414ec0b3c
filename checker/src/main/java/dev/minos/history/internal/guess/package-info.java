/** Guesses the rules of {@code --field} that a file lacks; start at {@code GuessingReader}. The package is not API. */
@NullMarked
package dev.minos.history.internal.guess;

import org.jspecify.annotations.NullMarked;
