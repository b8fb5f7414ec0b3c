package dev.minos.scenario.internal.execute.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;

/** Counts the steps by which the nodes of a run change their files. It is thread-safe. */
final class StepCounts {
    private static final long BURST_NANOS = 100_000_000;
    private static final int MOST_TIMES = 600;

    private final ObjectNode earlier = JsonNodeFactory.instance.objectNode();
    private final ObjectNode steps = JsonNodeFactory.instance.objectNode();

    /**
     * Records a step that came before the run. No fault can strike at a step that came before the run, so such steps
     * have a limit of their own.
     */
    synchronized void addEarlier(FileStep step) {
        if (earlier.size() < DiskSteps.MOST_STEPS) {
            earlier.putObject(step.text()).put("count", 0);
        }
    }

    synchronized void add(FileStep step, long nanos) {
        if (steps.get(step.text()) instanceof ObjectNode facts) {
            facts.put("count", facts.path("count").asLong() + 1);
            ArrayNode times = facts.withArrayProperty("times");
            if (times.size() < MOST_TIMES && nanos - times.get(times.size() - 1).asLong() >= BURST_NANOS) {
                times.add(nanos);
            }
        } else if (steps.size() < DiskSteps.MOST_STEPS) {
            steps.putObject(step.text())
                    .put("count", 1)
                    .put("first", nanos)
                    .putArray("times")
                    .add(nanos);
        }
    }

    /** Returns the count and the times of each step, by its text. A burst has one time for each 100 ms. */
    synchronized ObjectNode json() {
        return earlier.deepCopy().setAll(steps.deepCopy());
    }
}
