/** Prints the tables of {@code minos list}. The package is not API. */
@NullMarked
package dev.minos.cli.list;

import org.jspecify.annotations.NullMarked;
