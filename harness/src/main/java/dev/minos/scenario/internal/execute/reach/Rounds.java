package dev.minos.scenario.internal.execute.reach;

import dev.minos.fault.Plan;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the rounds of a plan have done. An event that a step waits for need not come in every round.
 *
 * @param effects for each round that began, whether each step took effect
 */
public record Rounds(List<List<Boolean>> effects) {
    static final Rounds NONE = new Rounds(List.of());

    long begun() {
        return effects.size();
    }

    /** Returns the number of rounds in which every step took effect. */
    long complete() {
        return effects.stream().filter(round -> !round.contains(false)).count();
    }

    /** Returns a clause for each step that took effect in no round. */
    List<String> idleSteps(Plan plan) {
        return IntStream.range(0, plan.steps().size())
                .filter(step -> effects.stream().noneMatch(round -> round.get(step)))
                .mapToObj(step -> "step " + (step + 1) + " of the plan, '"
                        + plan.lines().get(step) + "', took effect in no round")
                .toList();
    }
}
