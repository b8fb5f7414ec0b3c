/** The measurements of {@code minos bench}. Not API. */
@NullMarked
package dev.minos.cli.bench.internal;

import org.jspecify.annotations.NullMarked;
