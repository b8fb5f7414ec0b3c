/**
 * The typed timeline of a run: its faults, which nodes were up and reached each other, which node led, and what each node
 * served. The rules, the figures, the report and the search ask these types, and parse no log themselves. Start at
 * {@code Timeline}.
 *
 * <p><b>Only {@code Topology} says who has a majority.</b> Callers that need different answers ask it different questions.
 * A stalled link delivers nothing, so it counts as cut in all of them.
 */
@NullMarked
package dev.minos.scenario.internal.record.timeline;

import org.jspecify.annotations.NullMarked;
