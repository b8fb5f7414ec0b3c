package dev.minos.scenario.internal.run;

import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.system.SystemUnderTest;

/** One of the workloads that run under the same faults, with its view of the cluster. Most runs have only one. */
public record RunPart(RunFacts run, SystemUnderTest system, RunState state) {}
