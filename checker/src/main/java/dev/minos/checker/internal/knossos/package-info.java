/** Runs Knossos as an external process. Not API. */
@NullMarked
package dev.minos.checker.internal.knossos;

import org.jspecify.annotations.NullMarked;
