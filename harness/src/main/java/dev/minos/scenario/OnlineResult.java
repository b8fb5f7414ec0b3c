package dev.minos.scenario;

import dev.minos.checker.Anomaly;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.scenario.internal.judge.mode.BoundCheck;
import dev.minos.scenario.internal.judge.mode.Judge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of the online check of a run. It can stop a run, but is not its verdict.
 *
 * @param modes by read mode; empty when nothing was checked during the run
 * @param stop what ended the run; null if nothing did
 */
public record OnlineResult(
        Map<String, OnlineVerdict> modes, @Nullable Stop stop) {
    public static final OnlineResult NONE = new OnlineResult(Map.of(), null);

    public OnlineResult {
        modes = new TreeMap<>(modes);
    }

    /** The first violation, and when it was found on the run's clock. */
    public record Stop(String mode, long nanos) {}

    /**
     * Returns these results as the verdict of a run that has no other. What was not decided is unknown.
     *
     * @param vacuity why the run did not test a mode, or null; such a mode cannot pass
     */
    public List<ModeResult> asModes(Scenario scenario, Function<String, @Nullable String> vacuity) {
        List<ModeResult> results = new ArrayList<>();
        for (String mode : scenario.workload().modes()) {
            OnlineVerdict verdict = modes.get(mode);
            results.add(
                    verdict == null ? unjudged(mode, scenario) : judged(mode, verdict, scenario, vacuity.apply(mode)));
        }
        return results;
    }

    private static ModeResult unjudged(String mode, Scenario scenario) {
        ModeResult.Size size = new ModeResult.Size(0, scenario.workload().keys(), 0, 0, "none");
        String reason = scenario.expected(mode) == Expectation.ANY
                ? "it has no expectation, and an endless run checks only modes that have one"
                : "the check did not finish in time";
        return result(mode, scenario, ModeResult.Word.UNKNOWN, size, reason, List.of());
    }

    private static ModeResult judged(String mode, OnlineVerdict verdict, Scenario scenario, @Nullable String vacuity) {
        ModeResult.Size size = new ModeResult.Size(
                verdict.operations(), scenario.workload().keys(), verdict.violation() == null ? 0 : 1, 0, "online");
        OnlineVerdict.Violation violation = verdict.violation();
        List<ModeResult.Violation> violations = violation == null
                ? List.of()
                : List.of(new ModeResult.Violation(
                        String.valueOf(violation.key()), violation.sentence(), List.of(), Map.of(), null, Map.of()));
        ModeResult.Word word = switch (verdict.decision()) {
            case LINEARIZABLE -> ModeResult.Word.LINEARIZABLE;
            case VIOLATED -> ModeResult.Word.VIOLATED;
            case UNKNOWN -> ModeResult.Word.UNKNOWN;
        };
        String reason = verdict.reason().isEmpty() ? null : verdict.reason();
        return word.isGood() && vacuity != null
                ? result(mode, scenario, ModeResult.Word.UNKNOWN, size, vacuity, violations)
                : result(mode, scenario, word, size, reason, violations);
    }

    private static ModeResult result(
            String mode,
            Scenario scenario,
            ModeResult.Word word,
            ModeResult.Size size,
            @Nullable String reason,
            List<ModeResult.Violation> violations) {
        List<Anomaly> anomalies = violations.stream()
                .map(one -> Anomaly.of(
                        "nonlinearizable",
                        one.sentence(),
                        new Anomaly.Evidence("operations on " + one.key(), one.operations())))
                .toList();
        ModeResult.Subject subject = Judge.subject(scenario.workload(), mode, Map.of());
        Expectation expected = scenario.expected(mode);
        StalenessBound bound =
                BoundCheck.untested(scenario.workload(), mode, "an endless run checks only linearizability");
        return new ModeResult(
                mode,
                word,
                expected,
                size,
                reason,
                violations,
                null,
                null,
                anomalies,
                Map.of(),
                Map.of(),
                subject,
                bound,
                List.of());
    }
}
