/**
 * Keeps one cluster running for consecutive scenarios, and tracks the keys that each stores on it. Start at
 * {@code SharedCluster}.
 *
 * <p><b>Scenarios share a warm cluster.</b> Cold JVMs saturate two cores, and a run would measure compilation. Each
 * scenario gets fresh keys and a verified cluster; any failure discards the cluster.
 *
 * <p><b>Several workloads can share one episode's faults,</b> so that one restart tests them all. Each
 * {@code Companion} has its own key prefix, {@code WorkloadExecution}, verdict and run directory, so {@code check},
 * {@code report}, {@code replay} and {@code shrink} see an ordinary run. Only the episode's traffic drives the
 * schedule, and only its keys are reread later. A failure that needs another workload's traffic does not reproduce
 * alone.
 */
@NullMarked
package dev.minos.scenario.internal.execute.reuse;

import org.jspecify.annotations.NullMarked;
