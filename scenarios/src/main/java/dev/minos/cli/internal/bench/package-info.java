/** The measurements of {@code minos bench} and {@code minos check --bench}. Not API. */
@NullMarked
package dev.minos.cli.internal.bench;

import org.jspecify.annotations.NullMarked;
