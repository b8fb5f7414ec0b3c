/** What a read mode promises whatever a scenario expects of it. Start at {@code Claims}. Not API. */
@NullMarked
package dev.minos.scenario.internal.claim;

import org.jspecify.annotations.NullMarked;
