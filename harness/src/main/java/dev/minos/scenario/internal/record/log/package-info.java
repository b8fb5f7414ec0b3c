/**
 * Searches and summarizes the logs of the nodes. Start at {@code LogExcerpts}.
 */
@NullMarked
package dev.minos.scenario.internal.record.log;

import org.jspecify.annotations.NullMarked;
