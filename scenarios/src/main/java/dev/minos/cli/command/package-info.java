/** Holds the commands that are too small for a package of their own. The package is not API. */
@NullMarked
package dev.minos.cli.command;

import org.jspecify.annotations.NullMarked;
