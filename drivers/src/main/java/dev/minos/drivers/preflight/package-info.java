/** Checks a system file against a healthy cluster before any scenario runs. Start at {@code Preflight}. */
@NullMarked
package dev.minos.drivers.preflight;

import org.jspecify.annotations.NullMarked;
