package dev.minos.scenario.internal.execute;

import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.system.SystemUnderTest;

/** One of the workloads that run under the same faults, with its view of the cluster. Most runs have only one. */
public record RunPart(RunFacts run, SystemUnderTest system, RunState state) {}
