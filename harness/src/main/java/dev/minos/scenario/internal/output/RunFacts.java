package dev.minos.scenario.internal.output;

import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * What is certain of a run before it begins.
 *
 * @param clock ns since the run was made; everything recorded of it is dated by this clock
 */
public record RunFacts(
        Scenario scenario, ScenarioRun.Setup setup, RunDirectory directory, Instant started, LongSupplier clock) {}
