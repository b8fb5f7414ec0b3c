/** The subcommands of {@code minos kv}. Not API. */
@NullMarked
package dev.minos.cli.kv.internal;

import org.jspecify.annotations.NullMarked;
