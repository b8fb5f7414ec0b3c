package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The failure to reproduce.
 *
 * @param modes those whose violation it is; empty for another failure
 * @param isWrongData whether clients see it, so that a run need not wait for a cluster that does not recover
 * @param symptom its key; null if it has none
 */
public record Sought(
        Set<String> modes, boolean isWrongData, @Nullable String symptom, Criterion criterion) {

    /** Decides whether a run shows the failure. */
    public interface Criterion {
        boolean isMetBy(RunResult result) throws IOException;
    }

    /** Returns the search for a failure of this kind, with or without others beside it. */
    public static Sought of(FailureKind kind) {
        // A run that stopped at the first stale read of the mode would never reach its bound.
        String mode = kind.category() == FailureKind.Category.STALENESS_BOUND ? null : kind.mode();
        return new Sought(
                mode == null ? Set.of() : Set.of(mode),
                kind.isWrongData(),
                kind.key(),
                result -> kind.recursIn(FailureKind.shownBy(new RecordedRun(result.directory()))));
    }

    /**
     * Returns the scenario that shows only this failure, and so passes once the bug is fixed: it requires no other
     * violation and no log lines. If the scenario stops at violations, it stops only at this one.
     */
    public Scenario only(Scenario scenario) {
        Map<String, Expectation> relaxed = new LinkedHashMap<>(scenario.expectations());
        relaxed.replaceAll((mode, expected) ->
                expected == Expectation.VIOLATION && !modes.contains(mode) ? Expectation.ANY : expected);
        Set<String> reads = new TreeSet<>(modes);
        reads.removeAll(scenario.workload().kind().promises());
        return ScenarioBuilder.of(scenario, draft -> {
            draft.expectations = relaxed;
            draft.evidence = List.of();
            draft.symptom = symptom;
            if (!modes.isEmpty() && !scenario.stopAt().isEmpty()) {
                draft.stopAt = reads;
            } else if (modes.isEmpty() && isWrongData && scenario.generated()) {
                // An episode that stops at a violation waits only briefly for the nodes, which must all show a loss.
                draft.stopAt = Set.of();
            }
        });
    }
}
