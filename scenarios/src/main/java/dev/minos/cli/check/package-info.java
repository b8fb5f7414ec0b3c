/** {@code minos check}: finds the files, checks each, and prints the results. Start at {@link CheckCommand}. */
@NullMarked
package dev.minos.cli.check;

import org.jspecify.annotations.NullMarked;
