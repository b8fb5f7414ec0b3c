/** The roles that nodes reported during a run, for pages and the terminal. Start at {@link NodeTrack}. Not API. */
@NullMarked
package dev.minos.scenario.internal.status;

import org.jspecify.annotations.NullMarked;
