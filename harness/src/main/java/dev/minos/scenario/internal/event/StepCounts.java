package dev.minos.scenario.internal.event;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;

/** Counts the steps by which the nodes of a run change their files. It is thread-safe. */
final class StepCounts {
    private final ObjectNode earlier = JsonNodeFactory.instance.objectNode();
    private final ObjectNode steps = JsonNodeFactory.instance.objectNode();

    /** No fault can strike at a step that came before the run, so such steps have a limit of their own. */
    synchronized void addEarlier(FileStep step) {
        if (earlier.size() < DiskSteps.MOST_STEPS) {
            earlier.putObject(step.text()).put("count", 0);
        }
    }

    synchronized void add(FileStep step, long nanos) {
        if (steps.get(step.text()) instanceof ObjectNode facts) {
            facts.put("count", facts.path("count").asLong() + 1);
        } else if (steps.size() < DiskSteps.MOST_STEPS) {
            steps.putObject(step.text()).put("count", 1).put("first", nanos);
        }
    }

    /** Returns the count and the first time of each step, by its text. */
    synchronized ObjectNode json() {
        return earlier.deepCopy().setAll(steps.deepCopy());
    }
}
