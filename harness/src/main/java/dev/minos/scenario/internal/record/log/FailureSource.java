package dev.minos.scenario.internal.record.log;

import dev.minos.scenario.internal.record.Clause;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.util.List;

/** A system under test that finds failures of its nodes itself. The first one ends the run as violated. */
public interface FailureSource {
    /** Returns the failures so far. Any thread may call this method. */
    List<Clause> failures();

    /** Ends the run for a mistake that a client has found, in words that complete "Node n0". */
    void fail(String node, String mistake);

    /** Returns the failures that a system has found, or an empty list if it is no source of failures. */
    static List<Clause> failuresOf(SystemUnderTest system) {
        return ForwardingSystem.find(system, FailureSource.class)
                .map(FailureSource::failures)
                .orElse(List.of());
    }
}
