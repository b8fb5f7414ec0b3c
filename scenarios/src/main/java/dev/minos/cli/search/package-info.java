/** {@code minos search}. Not API. */
@NullMarked
package dev.minos.cli.search;

import org.jspecify.annotations.NullMarked;
