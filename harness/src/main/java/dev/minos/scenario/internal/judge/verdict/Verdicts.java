package dev.minos.scenario.internal.judge.verdict;

import dev.minos.checker.Anomaly;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a run's verdict from the results of its modes and its other records, by the rules of docs/design/verdicts.md.
 */
public final class Verdicts {
    /** The added delivery delay at which the nodes, too, are likely to have a backlog. */
    private static final int LATE_MILLIS = 20;

    private final List<ModeResult> modes;
    private final RunRecord recorded;

    private Verdicts(List<ModeResult> modes, RunRecord recorded) {
        this.modes = modes.stream()
                .map(mode -> {
                    String late = lateDelivery(mode, recorded);
                    return late == null ? mode : Judge.unknown(mode, late);
                })
                .toList();
        this.recorded = recorded;
    }

    public static RunVerdict of(List<ModeResult> modes, RunRecord recorded) {
        Verdicts rules = new Verdicts(modes, recorded);
        List<String> contradictions = rules.contradictions();
        RunVerdict verdict = contradictions.isEmpty()
                ? withinLimits(rules.withWriteModes(rules.withLostWrites(rules.firstThatApplies())))
                : rules.verdict(
                        Conclusion.FAILED,
                        Cause.TESTBED_FAILURE,
                        "the online and final checks disagree: " + String.join("; ", contradictions));
        String remark = recorded.notes().remarks();
        String sentence = (verdict.sentence() + " " + remark).strip()
                + verdict.warnings().stream().map(warning -> " " + warning).collect(Collectors.joining());
        return verdict.saying(verdict.conclusion(), verdict.cause(), sentence);
    }

    /** Turns a failure of the store into unknown if a limit of Minos may have caused it. */
    private static RunVerdict withinLimits(RunVerdict other) {
        return other.isStoreFailure() && other.has(Clause.Kind.TESTBED_LIMIT)
                ? other.saying(
                        Conclusion.UNKNOWN,
                        Cause.INCONCLUSIVE,
                        "A limit of Minos may have caused this failure. " + other.sentence())
                : other;
    }

    /**
     * Returns why the elements that a set lacks may still have been in transit, through no fault of the program, or
     * null.
     */
    public static @Nullable String lateDelivery(ModeResult mode, RunRecord recorded) {
        Map<String, Number> figures = recorded.conditions().figures();
        // After a fault, a program that does not retry explains a loss better than a few late messages do.
        boolean byMedian = !recorded.windows().isEmpty()
                || figures.getOrDefault("all-msg-count", 0).longValue() < MaelstromTasks.MESSAGES_FOR_P99;
        long millis = figures.getOrDefault(byMedian ? "added-delay-p50-ms" : "added-delay-p99-ms", 0)
                .longValue();
        boolean onlyLacks = !mode.anomalies().isEmpty()
                && mode.anomalies().stream().allMatch(one -> one.name().equals("lost-element"));
        return onlyLacks && millis >= LATE_MILLIS
                ? "the last read lacks an element, but the machine was so busy that Minos delivered messages " + millis
                        + " ms late (" + (byMedian ? "median" : "p99") + "), so it may not have arrived yet;"
                        + " lower --rate or --node-count"
                : null;
    }

    /** Returns the warnings of the modes' checks, a sentence each. */
    static List<String> warnings(List<ModeResult> modes) {
        return modes.stream()
                .flatMap(mode -> Stream.concat(
                        mode.details().getOrDefault(Judge.WARNINGS, List.of()).stream(),
                        undecidedBound(mode, StalenessBound.Status.UNCHECKED)))
                .distinct()
                .map(warning -> "Warning: " + AnomalyText.plain(warning) + ".")
                .toList();
    }

    /** Returns a sentence on why the mode's staleness bound has this status, or nothing if it has another. */
    private static Stream<String> undecidedBound(ModeResult mode, StalenessBound.Status status) {
        return Stream.ofNullable(mode.bound())
                .filter(bound -> bound.status() == status)
                .map(bound ->
                        "the staleness bound of " + mode.mode() + " reads is " + status.text() + ": " + bound.reason());
    }

    private RunVerdict firstThatApplies() {
        Notes seen = recorded.notes();
        List<ModeResult> broken = broken(modes);
        if (!broken.isEmpty() || seen.has(Effect.STORE_FAILED)) {
            return everyFailure(broken, seen);
        }
        if (seen.has(Effect.INTERRUPTED)) {
            String found = modes.stream()
                    .filter(mode -> mode.verdict() == ModeResult.Word.VIOLATED)
                    .map(Verdicts::status)
                    .collect(Collectors.joining(", "));
            return verdict(
                    Conclusion.UNKNOWN,
                    Cause.INTERRUPTED,
                    "the run was interrupted; "
                            + (found.isEmpty() ? "no violation was found before that" : "until then, " + found));
        }
        if (seen.has(Effect.TESTBED_FAILED)) {
            return verdict(
                    Conclusion.FAILED, Cause.TESTBED_FAILURE, String.join("; ", seen.sentences(Effect.TESTBED_FAILED)));
        }
        List<String> gaps = gaps();
        if (!gaps.isEmpty()) {
            return verdict(Conclusion.UNKNOWN, Cause.INCONCLUSIVE, String.join("; ", gaps) + decided());
        }
        for (ModeResult mode : modes) {
            if (!mode.met()) {
                return verdict(
                        Conclusion.VIOLATED,
                        Cause.VIOLATION_NOT_SHOWN,
                        "expected a violation in " + mode.subject().title() + ", but found none in "
                                + recorded.windows().size() + " fault windows");
            }
        }
        return verdict(
                Conclusion.EXPECTED,
                Cause.NONE,
                modes.stream().map(Verdicts::status).collect(Collectors.joining(", ", "as expected; ", "")));
    }

    private static String status(ModeResult mode) {
        return mode.mode() + ": "
                + ModeStatus.of(mode, false, Conclusion.EXPECTED).text();
    }

    private static List<ModeResult> broken(List<ModeResult> modes) {
        return modes.stream()
                .filter(mode -> !mode.met() && mode.verdict() == ModeResult.Word.VIOLATED)
                .sorted(Comparator.comparing(Verdicts::isAvailability))
                .toList();
    }

    /**
     * Returns the mode whose anomaly begins the verdict's sentence. Unavailability follows from any other failure, so
     * it comes first only if it is the only one.
     */
    static Optional<ModeResult> leading(List<ModeResult> modes, Notes seen) {
        return broken(modes).stream()
                .findFirst()
                .filter(first -> !seen.has(Effect.STORE_FAILED) || !isAvailability(first));
    }

    /** Returns a verdict whose sentence names each kind of failure, beginning with the cause. */
    private RunVerdict everyFailure(List<ModeResult> broken, Notes seen) {
        boolean isAnomaly = leading(modes, seen).isPresent();
        String others = broken.stream()
                .skip(isAnomaly ? 1 : 0)
                .map(mode -> mode.subject().title())
                .collect(Collectors.joining(", "));
        String testbed = seen.has(Effect.INTERRUPTED) ? "" : String.join("; ", seen.sentences(Effect.TESTBED_FAILED));
        String text = Stream.of(
                        isAnomaly ? violated(broken.get(0)) : "",
                        String.join("; ", seen.sentences(Effect.STORE_FAILED)),
                        others.isEmpty() ? "" : "also violated: " + others,
                        testbed.isEmpty() ? "" : "the testbed failed too: " + testbed)
                .filter(part -> !part.isEmpty())
                .map(Verdicts::sentence)
                .collect(Collectors.joining(" "));
        return verdict(Conclusion.VIOLATED, isAnomaly ? Cause.ANOMALY : Cause.SYSTEM_FAILURE, text);
    }

    private static boolean isAvailability(ModeResult mode) {
        return mode.mode().equals(MaelstromTasks.AVAILABILITY);
    }

    /**
     * Returns clauses for the guarantees that hold although another check is undecided; none if the run itself tested
     * too little.
     */
    private String decided() {
        return modes.stream()
                .filter(mode -> mode.verdict() == ModeResult.Word.KEPT && mode.met())
                .filter(mode -> !recorded.notes().has(Effect.UNTESTED))
                .map(mode -> "; " + status(mode))
                .collect(Collectors.joining());
    }

    /**
     * Adds lost writes to the start of a verdict. They fail the run, unless it expects a violation in a mode that is
     * not node-local.
     */
    private RunVerdict withLostWrites(RunVerdict other) {
        LostWrites lost = recorded.lostWrites();
        if (lost.isEmpty()) {
            return other;
        }
        boolean isIntended = modes.stream()
                .anyMatch(mode -> mode.expectation() == Expectation.VIOLATION
                        && !mode.subject().nodeLocal());
        String both = lost.sentence() + " " + other.sentence();
        if (isIntended || other.conclusion() == Conclusion.VIOLATED) {
            Cause cause = other.cause() == Cause.VIOLATION_NOT_SHOWN ? Cause.LOST_WRITES : other.cause();
            return other.saying(other.conclusion(), cause, both);
        }
        return other.saying(
                Conclusion.VIOLATED,
                Cause.LOST_WRITES,
                other.conclusion() == Conclusion.EXPECTED ? lost.sentence() : both);
    }

    /**
     * Adds the write modes to a verdict. A loss in a mode that promises durability fails the run, whatever the scenario
     * expects of its reads.
     */
    private RunVerdict withWriteModes(RunVerdict other) {
        List<WriteModeResult> all = recorded.lostWrites().modes();
        if (all.isEmpty()) {
            return other;
        }
        String counts = all.stream()
                .map(mode -> mode.mode() + ": " + mode.text())
                .collect(Collectors.joining("; ", "Writes by mode: ", "."));
        WriteModeResult broken =
                all.stream().filter(WriteModeResult::violated).findFirst().orElse(null);
        if (broken == null) {
            return other.saying(other.conclusion(), other.cause(), other.sentence() + " " + counts);
        }
        String loss = new LostWrites(broken.keys()).headline() + " in the write mode '" + broken.mode()
                + "', which promises durability. " + broken.keys().get(0).sentence();
        boolean hasFailed = other.conclusion() == Conclusion.VIOLATED && other.cause() != Cause.VIOLATION_NOT_SHOWN;
        return other.saying(
                Conclusion.VIOLATED,
                hasFailed ? other.cause() : Cause.LOST_WRITES,
                loss + (other.conclusion() == Conclusion.EXPECTED ? "" : " " + other.sentence()) + " " + counts);
    }

    /**
     * Returns the title for a mode that is not linearizable. A run that stops at its first violation has no final reads
     * to prove a loss, so keys that read as absent in a run with a restart are called missing.
     */
    public static String title(ModeResult mode, String reads, RunRecord recorded) {
        boolean isMissing = mode.anomalies().stream().anyMatch(one -> one.name().equals("missed-write"))
                && recorded.windows().stream()
                        .anyMatch(window -> Impact.of(window.fault()).mayRestartNodes());
        return (isMissing ? "acknowledged writes are missing from " : "linearizability violation in ") + reads;
    }

    private String violated(ModeResult mode) {
        Anomaly first = mode.anomalies().get(0);
        ModeResult.Subject subject = mode.subject();
        if (mode.claims().stream().anyMatch(Checks::hasFailed)) {
            return "guarantee violated in " + subject.title() + ". Anomaly " + first.name() + ": "
                    + first.description();
        }
        if (mode.expectation() == Expectation.LINEARIZABLE) {
            return title(mode, subject.title(), recorded) + ": "
                    + first.description().replaceFirst("^The ", "the ");
        }
        StalenessBound bound = mode.bound();
        if (bound != null && mode.violatesBound()) {
            return "staleness bound of " + Durations.text(bound.limit()) + " violated in " + subject.title() + ": "
                    + first.description().replaceFirst("^The ", "the ");
        }
        String what = subject.level() == null
                ? " (" + subject.title() + " " + subject.claim() + ")"
                : ": " + subject.title() + " are not " + subject.level();
        return "guarantee violated" + what + ". Anomaly " + first.name() + ": " + first.description();
    }

    /** Returns a sentence for each mode on which the online check and the final check disagree. */
    private List<String> contradictions() {
        List<String> sentences = new ArrayList<>();
        for (ModeResult mode : modes) {
            OnlineVerdict online = recorded.online().modes().get(mode.mode());
            if (online != null && areOpposed(online.decision(), mode.verdict())) {
                sentences.add("the " + mode.mode() + " reads were "
                        + online.decision().name().toLowerCase(Locale.ROOT) + " in the online check but "
                        + mode.verdict().text() + " in the final check");
            }
        }
        return sentences;
    }

    private static boolean areOpposed(Decision online, ModeResult.Word offline) {
        return (online == Decision.VIOLATED && offline == ModeResult.Word.LINEARIZABLE)
                || (online == Decision.LINEARIZABLE && offline == ModeResult.Word.VIOLATED);
    }

    /**
     * Returns why a run without a violation proves nothing. A mode under {@code any} may be undecided, unless all modes
     * are.
     */
    private List<String> gaps() {
        List<String> gaps = new ArrayList<>(recorded.notes().sentences(Effect.UNTESTED));
        boolean isOnlyReason =
                gaps.isEmpty() && modes.stream().allMatch(mode -> mode.verdict() == ModeResult.Word.UNKNOWN);
        for (ModeResult mode : modes) {
            if (mode.verdict() == ModeResult.Word.UNKNOWN && (isOnlyReason || mode.expectation() != Expectation.ANY)) {
                gaps.add("the check of " + mode.subject().title() + " is inconclusive: " + mode.reason());
            } else {
                undecidedBound(mode, StalenessBound.Status.UNKNOWN).forEach(gaps::add);
            }
        }
        if (modes.isEmpty()) {
            gaps.add("no client reads, so nothing was checked");
        }
        return gaps;
    }

    private RunVerdict verdict(Conclusion conclusion, Cause cause, String text) {
        return new RunVerdict(conclusion, cause, sentence(text), modes, recorded);
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
