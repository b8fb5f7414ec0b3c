package dev.minos.system.internal.spi;

import dev.minos.scenario.Clause;
import dev.minos.system.SystemUnderTest;
import java.util.List;

/** A system under test that finds failures of its nodes itself. The first one ends the run as violated. */
public interface FailureSource {
    /** Those so far. Any thread may call it. */
    List<Clause> failures();

    /** Empty for a system that is no source of failures. */
    static List<Clause> failuresOf(SystemUnderTest system) {
        return ForwardingSystem.find(system, FailureSource.class)
                .map(FailureSource::failures)
                .orElse(List.of());
    }
}
