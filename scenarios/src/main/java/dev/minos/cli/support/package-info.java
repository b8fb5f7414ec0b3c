/** Holds the code that all commands share. The package is not API. */
@NullMarked
package dev.minos.cli.support;

import org.jspecify.annotations.NullMarked;
