/** The small commands. Not API. */
@NullMarked
package dev.minos.cli.internal.command;

import org.jspecify.annotations.NullMarked;
