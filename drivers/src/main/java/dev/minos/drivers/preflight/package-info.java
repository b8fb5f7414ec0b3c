/**
 * Checks a system file against a healthy cluster before any scenario runs. Start at {@code Preflight}.
 *
 * <p><b>The preflight checks the file, not the store.</b> It stops a run only for a mismatch that repeats on fresh
 * keys, so an intermittently wrong store is still tested.
 */
@NullMarked
package dev.minos.drivers.preflight;

import org.jspecify.annotations.NullMarked;
