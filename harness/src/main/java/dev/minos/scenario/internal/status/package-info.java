/** What became of the nodes during a run: the roles that they reported, and their failures. Not API. */
@NullMarked
package dev.minos.scenario.internal.status;

import org.jspecify.annotations.NullMarked;
