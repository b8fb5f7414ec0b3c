/** The small commands. Not API. */
@NullMarked
package dev.minos.cli.command;

import org.jspecify.annotations.NullMarked;
