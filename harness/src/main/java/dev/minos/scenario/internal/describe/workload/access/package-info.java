/**
 * The ways in which the built-in workloads use the requests that a system offers. Start at {@code Retries}.
 */
@NullMarked
package dev.minos.scenario.internal.describe.workload.access;

import org.jspecify.annotations.NullMarked;
