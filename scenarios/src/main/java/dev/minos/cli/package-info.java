/**
 * Implements the {@code minos} command, with a class for each subcommand, one sentence for each error, and the exit
 * codes that scripts rely on.
 *
 * <p>Start at {@link dev.minos.cli.Main}.
 */
@NullMarked
package dev.minos.cli;

import org.jspecify.annotations.NullMarked;
