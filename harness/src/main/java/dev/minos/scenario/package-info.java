/**
 * Describes scenarios and their workloads, runs them, and judges the results.
 *
 * <p>A {@link dev.minos.scenario.Scenario} is read from YAML, and {@code ScenarioRun} carries it out.
 * {@code RunExecution} runs the cluster and injects the faults, {@code Judge} checks the history, and {@code Verdicts}
 * compares the results with what the scenario expects. Start at {@code ScenarioRun}.
 */
@NullMarked
package dev.minos.scenario;

import org.jspecify.annotations.NullMarked;
