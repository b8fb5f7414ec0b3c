/** Exports the state of a node as Prometheus gauges. Start at {@code RaftGauges}. */
@NullMarked
package dev.minos.kv.metrics;

import org.jspecify.annotations.NullMarked;
