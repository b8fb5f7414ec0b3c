/** The starting files of {@code minos init}. Not API. */
@NullMarked
package dev.minos.cli.init;

import org.jspecify.annotations.NullMarked;
