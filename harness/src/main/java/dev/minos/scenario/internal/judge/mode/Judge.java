package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.checker.measure.internal.metric.Staleness;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Check;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.system.ReadMode;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the modes of a workload's history, at the end of a run and in every later check of it. It is thread-safe.
 *
 * @param measuring the limits for the measures of weaker consistency; null to skip them
 */
public record Judge(
        Workload workload, CheckOptions options, @Nullable CheckOptions measuring) {
    /** The limits of the check at the end of a run. */
    public static final CheckOptions OPTIONS = CheckOptions.defaults().withTimeout(Duration.ofSeconds(60));

    /** The key of the detail that holds the warnings of a mode's check. */
    public static final String WARNINGS = "warnings";

    /** The key of the detail in which the checker counts the keys on which Knossos agreed. */
    public static final String KNOSSOS = "Knossos";

    private static final Duration MEASURING = Duration.ofSeconds(20);
    /**
     * The time limit for checking a mode's claims. It is short, since most refutations of sequential consistency need
     * no search.
     */
    private static final Duration REFUTING = Duration.ofSeconds(5);

    /**
     * A mode's result, and the checker's whole answer, which also has every anomaly and the witnesses.
     *
     * @param vacuous why the history proves nothing about an unknown mode; null if that is not the reason
     */
    public record Checked(
            ModeResult result, CheckResult check, @Nullable String vacuous) {}

    /**
     * Checks each mode of a scenario, and measures it unless the scenario was generated. The engine applies only to
     * registers.
     */
    public static List<ModeResult> all(History history, Scenario scenario, Engine engine) {
        CheckOptions options = scenario.workload().kind().isOfRegisters() ? OPTIONS.withEngine(engine) : OPTIONS;
        CheckOptions measuring = RunPolicy.of(scenario).measuresModes() ? OPTIONS.withTimeout(MEASURING) : null;
        Judge judge = new Judge(scenario.workload(), options, measuring);
        BiFunction<String, Expectation, Checked> check = judge.ofModes(history);
        return scenario.workload().modes().stream()
                .map(mode -> check.apply(mode, scenario.expected(mode)).result())
                .toList();
    }

    /** Returns whether a read of this mode has been stale so far, which is the simplest kind of violation. */
    public static boolean isStale(History history, String mode) {
        ModeResult.StaleReads reads = staleReads(history.withReadsOf(mode), mode);
        return reads != null && reads.stale() > 0;
    }

    public Checked check(History history, String mode, Expectation expectation) {
        return ofModes(history).apply(mode, expectation);
    }

    /** Returns a function that checks any mode of one history, and builds the workload's state at most once. */
    public BiFunction<String, Expectation, Checked> ofModes(History history) {
        AtomicReference<@Nullable WorkloadState> built = new AtomicReference<>();
        Supplier<@Nullable WorkloadState> state = () -> built.updateAndGet(
                known -> known != null ? known : workload.kind().state(history, workload));
        return (mode, expectation) -> check(history, state, mode, expectation);
    }

    private Checked check(
            History history, Supplier<@Nullable WorkloadState> state, String mode, Expectation expectation) {
        long started = System.nanoTime();
        CheckResult own = WorkloadCheck.check(workload.kind(), history, WorkloadCheck.context(workload, mode, options));
        ModeResult.Size size = size(own, workload.keys(), workload.kind().word(), System.nanoTime() - started);
        BoundCheck bounded = BoundCheck.of(workload, mode, history, own, options);
        Claims claims = new Claims(workload, mode, history, state, bounded.shown());
        List<Check> claimed = claims.check(
                own, expectation, options.withTimeout(Collections.min(List.of(options.timeout(), REFUTING))));
        List<String> opinion = own.details().get(KNOSSOS);
        CheckResult shown = FurtherSends.noted(claims.shown(), history);
        CheckResult check = opinion == null ? shown : shown.withDetail(KNOSSOS, opinion);
        ModeResult result = result(mode, subject(workload, mode, own.details()), expectation, check, size);
        Verdict verdict = own.verdict();
        String vacuous = check.validity() == Validity.UNKNOWN ? WorkloadCheck.vacuity(workload, history, mode) : null;
        if (verdict == null || !isOfRegisters()) {
            return new Checked(completed(result, null, null, bounded.bound(), claimed), check, vacuous);
        }
        History reads = history.withReadsOf(mode);
        ModeResult.StaleReads stale = orNull(() -> staleReads(reads, mode));
        CheckOptions limits = measuring;
        ModeConsistency measures = limits == null || stale == null || vacuous != null
                ? null
                : orNull(() -> Consistency.measure(mode, reads, limits, verdict));
        return new Checked(completed(result, stale, measures, bounded.bound(), claimed), check, vacuous);
    }

    /** Returns whether a mode's check is one of linearizability, on the history without the reads of other modes. */
    public boolean isOfRegisters() {
        return workload.kind().isOfRegisters();
    }

    /**
     * Measures staleness without the many reads that find a write-once key, which would dilute the share of stale
     * reads.
     */
    public static Staleness staleness(History history) {
        return Staleness.of(history.select(i -> history.mode(i) == null
                || history.outcome(i) != Outcome.OK
                || history.values().get(history.result(i)) == null
                || !WriteOnceKeys.includes(String.valueOf(history.keys().get(history.key(i))))));
    }

    /** Returns the staleness of the mode's reads, or null if the history has none. */
    private static ModeResult.@Nullable StaleReads staleReads(History reads, String mode) {
        if (!reads.modes().contains(mode)) {
            return null;
        }
        ReadStaleness staleness = staleness(reads).in(mode);
        return new ModeResult.StaleReads(
                staleness.size(),
                staleness.stale(),
                millis(staleness.quantileNanos(0.5)),
                millis(staleness.quantileNanos(0.99)),
                millis(staleness.maxNanos()),
                staleness.maxVersions());
    }

    private static double millis(long nanos) {
        return nanos < 0 ? 0 : Math.round(nanos / 1e4) / 100.0;
    }

    /** Returns the result of a measure, or null if it throws. A failed measure must not affect the verdict. */
    private static <T> @Nullable T orNull(Supplier<@Nullable T> measure) {
        try {
            return measure.get();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return null;
        }
    }

    /** @param details the details of the check, which may name the level that it chose */
    public static ModeResult.Subject subject(Workload workload, String mode, Map<String, List<String>> details) {
        List<String> reported = details.getOrDefault(CheckContext.LEVEL, List.of());
        return new ModeResult.Subject(
                workload.title(mode),
                workload.kind().claim(mode),
                reported.size() == 1 && workload.kind().levels().containsAll(reported)
                        ? reported.get(0)
                        : workload.levels().get(mode),
                workload.kind().good(mode) == ModeResult.Word.LINEARIZABLE,
                workload.role(mode) == ReadMode.Role.NODE_LOCAL);
    }

    /** Converts the result of any check to the result of a mode, without measures. */
    public static ModeResult result(
            String mode, ModeResult.Subject subject, Expectation expectation, CheckResult check, ModeResult.Size size) {
        ModeResult.Word word = switch (check.validity()) {
            case VALID -> subject.linearizability() ? ModeResult.Word.LINEARIZABLE : ModeResult.Word.KEPT;
            case INVALID -> ModeResult.Word.VIOLATED;
            case UNKNOWN -> ModeResult.Word.UNKNOWN;
        };
        List<ModeResult.Violation> violations = check.verdict() instanceof Verdict.Violated violated
                ? violated.counterexamples().stream()
                        .limit(Claims.MOST_VIOLATIONS)
                        .map(Judge::violation)
                        .toList()
                : List.of();
        List<Anomaly> shown = shown(check);
        return new ModeResult(
                mode,
                word,
                expectation,
                size,
                check.reason(),
                violations,
                null,
                null,
                shown,
                details(warningsAsDetail(check), shown),
                Figures.decimal(check.figures()),
                subject,
                null,
                List.of());
    }

    /** Returns an unknown result for the mode, which keeps its size and figures. */
    public static ModeResult unknown(ModeResult mode, String reason) {
        CheckResult check = CheckResult.unknown(reason);
        for (Map.Entry<String, BigDecimal> figure : mode.figures().entrySet()) {
            check = check.withFigure(figure.getKey(), figure.getValue());
        }
        return result(mode.mode(), mode.subject(), mode.expectation(), check, mode.size());
    }

    public static ModeResult measured(
            ModeResult mode, ModeResult.@Nullable StaleReads stale, @Nullable ModeConsistency measures) {
        return completed(mode, stale, measures, mode.bound(), mode.claims());
    }

    private static ModeResult completed(
            ModeResult mode,
            ModeResult.@Nullable StaleReads stale,
            @Nullable ModeConsistency measures,
            @Nullable StalenessBound bound,
            List<Check> claims) {
        return new ModeResult(
                mode.mode(),
                mode.verdict(),
                mode.expectation(),
                mode.size(),
                mode.reason(),
                mode.violations(),
                stale,
                measures,
                mode.anomalies(),
                mode.details(),
                mode.figures(),
                mode.subject(),
                bound,
                claims);
    }

    /**
     * Returns the size of a check. {@code keys} and {@code checker} are used only if the check does not work key by
     * key.
     */
    public static ModeResult.Size size(CheckResult check, int keys, String checker, long nanos) {
        double millis = millis(nanos);
        Verdict verdict = check.verdict();
        if (verdict == null) {
            return new ModeResult.Size(check.operations(), keys, 0, millis, checker);
        }
        long violated = verdict.keys().stream()
                .filter(key -> key.decision() == KeyResult.Decision.VIOLATED)
                .count();
        return new ModeResult.Size(
                verdict.operations(), verdict.keys().size(), (int) violated, millis, verdict.engines());
    }

    private static ModeResult.Violation violation(Counterexample example) {
        Map<Integer, Counterexample.Role> types =
                example.indexes().stream().distinct().collect(Collectors.toMap(index -> index, example::roleOf));
        return new ModeResult.Violation(
                String.valueOf(example.key()), example.sentence(), example.indexes(), example.roles(), example, types);
    }

    /**
     * Returns the anomalies to report: those of the first counterexamples or, without counterexamples, the first few of
     * each name.
     */
    private static List<Anomaly> shown(CheckResult check) {
        if (check.verdict() != null) {
            return check.anomalies().stream().limit(Claims.MOST_VIOLATIONS).toList();
        }
        Map<String, Integer> counts = new HashMap<>();
        List<Anomaly> shown = new ArrayList<>();
        for (Anomaly anomaly : check.anomalies()) {
            if (counts.merge(anomaly.name(), 1, Integer::sum) <= Claims.MOST_VIOLATIONS) {
                shown.add(anomaly);
            }
        }
        return shown;
    }

    private static CheckResult warningsAsDetail(CheckResult check) {
        return check.warnings().isEmpty() ? check : check.withDetail(WARNINGS, check.warnings());
    }

    /** Returns the checker's details, and the number of anomalies of each name if not all are shown. */
    private static Map<String, List<String>> details(CheckResult check, List<Anomaly> shown) {
        if (shown.size() == check.anomalies().size()) {
            return check.details();
        }
        List<String> found = AnomalyText.counts(check.anomalies(), check.details()).entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .toList();
        return check.withDetail(AnomalyText.FOUND, found).details();
    }
}
