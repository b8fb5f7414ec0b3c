package dev.minos.scenario.internal.verdict;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Verdict;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.history.History;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Judges the reads of each mode, together with everything that changes keys. Safe for use by many threads. */
public final class Judge {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** More of them show nothing new, and a page that draws hundreds shows nothing at all. */
    private static final int MOST_VIOLATIONS = 10;

    private static final Duration MEASURING = Duration.ofSeconds(20);

    private Judge() {}

    /** Each mode with its measures. */
    public static List<ModeResult> all(History history, Scenario scenario) {
        return scenario.workload().modes().stream()
                .map(mode -> one(history, scenario, mode))
                .toList();
    }

    /** Whether some read of this mode has been stale so far: the plainest of all violations. */
    public static boolean isStale(History history, String mode) {
        ModeResult.StaleReads reads = StaleCount.of(history.withReadsOf(mode), mode);
        return reads != null && reads.stale() > 0;
    }

    private static ModeResult one(History history, Scenario scenario, String mode) {
        long started = System.nanoTime();
        WorkloadKind kind = scenario.workload().kind();
        CheckOptions options = CheckOptions.defaults().withTimeout(PATIENCE);
        CheckResult result =
                WorkloadCheck.check(kind, history, WorkloadCheck.context(scenario.workload(), mode, options));
        ModeResult.Size size = size(result, scenario.workload(), millisSince(started));
        Verdict verdict = result.verdict();
        Measured measured =
                kind.isOfRegisters() && verdict != null ? Measured.of(history, mode, verdict) : Measured.NOT;
        boolean isVacuous = kind.isOfRegisters() && Vacuity.ofRegisters(history, mode) != null;
        ModeResult.Word word = switch (result.validity()) {
            case VALID -> kind.good(mode);
            case INVALID -> ModeResult.Word.VIOLATED;
            case UNKNOWN -> ModeResult.Word.UNKNOWN;
        };
        List<Anomaly> shown = shown(result);
        return new ModeResult(
                mode,
                word,
                scenario.expected(mode),
                size,
                result.reason(),
                violations(verdict),
                measured.stale(),
                isVacuous && word == ModeResult.Word.UNKNOWN ? null : measured.consistency(),
                shown,
                details(result, shown));
    }

    private static ModeResult.Size size(CheckResult result, Workload workload, double millis) {
        Verdict verdict = result.verdict();
        if (verdict == null) {
            return new ModeResult.Size(
                    result.operations(),
                    workload.keys(),
                    0,
                    millis,
                    workload.kind().word());
        }
        long violated = verdict.keys().stream()
                .filter(key -> key.decision() == KeyResult.Decision.VIOLATED)
                .count();
        return new ModeResult.Size(
                verdict.operations(), verdict.keys().size(), (int) violated, millis, verdict.engines());
    }

    /** Those of the counterexamples that are shown; without counterexamples, the first few of every name. */
    private static List<Anomaly> shown(CheckResult result) {
        if (result.verdict() != null) {
            return result.anomalies().stream().limit(MOST_VIOLATIONS).toList();
        }
        Map<String, Integer> counts = new HashMap<>();
        List<Anomaly> shown = new ArrayList<>();
        for (Anomaly anomaly : result.anomalies()) {
            if (counts.merge(anomaly.name(), 1, Integer::sum) <= MOST_VIOLATIONS) {
                shown.add(anomaly);
            }
        }
        return shown;
    }

    /** The checker's details, and the number of anomalies of each name if not all are shown. */
    private static Map<String, List<String>> details(CheckResult result, List<Anomaly> shown) {
        if (shown.size() == result.anomalies().size()) {
            return result.details();
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        result.anomalies().forEach(anomaly -> counts.merge(anomaly.name(), 1, Integer::sum));
        List<String> found = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .toList();
        return result.withDetail("found", found).details();
    }

    /** What is told beside a verdict; null where no read in this mode was made. */
    private record Measured(
            ModeResult.@Nullable StaleReads stale, @Nullable ModeConsistency consistency) {
        static final Measured NOT = new Measured(null, null);

        /** Whatever goes wrong here, the verdict stands. */
        static Measured of(History history, String mode, Verdict verdict) {
            try {
                History reads = history.withReadsOf(mode);
                if (!reads.modes().contains(mode)) {
                    return NOT;
                }
                CheckOptions options = CheckOptions.defaults().withTimeout(MEASURING);
                return new Measured(StaleCount.of(reads, mode), Consistency.measure(mode, reads, options, verdict));
            } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                return NOT;
            }
        }
    }

    private static double millisSince(long started) {
        return Math.round((System.nanoTime() - started) / 1e4) / 100.0;
    }

    private static List<ModeResult.Violation> violations(@Nullable Verdict verdict) {
        if (!(verdict instanceof Verdict.Violated violated)) {
            return List.of();
        }
        return violated.counterexamples().stream()
                .limit(MOST_VIOLATIONS)
                .map(example -> new ModeResult.Violation(
                        String.valueOf(example.key()), example.sentence(), example.indexes(), example.roles(), example))
                .toList();
    }
}
