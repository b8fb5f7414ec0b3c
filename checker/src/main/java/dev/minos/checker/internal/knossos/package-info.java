/** Runs Knossos as an external process. The package is not API. */
@NullMarked
package dev.minos.checker.internal.knossos;

import org.jspecify.annotations.NullMarked;
