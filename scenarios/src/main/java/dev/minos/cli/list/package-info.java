/** The tables of {@code minos list}. Not API. */
@NullMarked
package dev.minos.cli.list;

import org.jspecify.annotations.NullMarked;
