/**
 * Starts the nodes of a described system, and reads their status. Start at {@code Launch}, which holds the settings,
 * and {@code NodeLauncher}. Not API.
 */
@NullMarked
package dev.minos.drivers.launch;

import org.jspecify.annotations.NullMarked;
