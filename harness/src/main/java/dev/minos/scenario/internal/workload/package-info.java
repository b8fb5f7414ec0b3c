/** The built-in workloads. Not API. */
@NullMarked
package dev.minos.scenario.internal.workload;

import org.jspecify.annotations.NullMarked;
