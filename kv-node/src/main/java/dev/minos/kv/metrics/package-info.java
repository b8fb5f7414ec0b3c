/** The state of a node as Prometheus gauges. */
@NullMarked
package dev.minos.kv.metrics;

import org.jspecify.annotations.NullMarked;
