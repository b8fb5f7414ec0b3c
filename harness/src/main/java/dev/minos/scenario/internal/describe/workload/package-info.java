/**
 * The built-in workloads. Start at {@code WorkloadKinds}, which finds them, and at {@code CounterWorkload}, the shortest.
 */
@NullMarked
package dev.minos.scenario.internal.describe.workload;

import org.jspecify.annotations.NullMarked;
