/** Writes the starter files of {@code minos init}. The package is not API. */
@NullMarked
package dev.minos.cli.init;

import org.jspecify.annotations.NullMarked;
