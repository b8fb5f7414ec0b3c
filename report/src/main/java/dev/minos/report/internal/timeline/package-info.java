/** Builds the timeline of a key. {@code TimelineSection} packs the operations, and {@code timeline.js} shows them. */
@NullMarked
package dev.minos.report.internal.timeline;

import org.jspecify.annotations.NullMarked;
