/** The subcommands of {@code minos cluster}. Not API. */
@NullMarked
package dev.minos.cli.cluster.internal;

import org.jspecify.annotations.NullMarked;
