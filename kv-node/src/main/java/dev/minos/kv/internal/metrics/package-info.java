/** The state of a node as Prometheus gauges. */
@NullMarked
package dev.minos.kv.internal.metrics;

import org.jspecify.annotations.NullMarked;
