/** Builds and validates scenarios. Not API. */
@NullMarked
package dev.minos.scenario.internal.file;

import org.jspecify.annotations.NullMarked;
