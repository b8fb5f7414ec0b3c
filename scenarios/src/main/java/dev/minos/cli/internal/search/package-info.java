/** {@code minos search}. Not API. */
@NullMarked
package dev.minos.cli.internal.search;

import org.jspecify.annotations.NullMarked;
