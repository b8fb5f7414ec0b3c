package dev.minos.cli.check;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Limit;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.Judge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mode's result, with what only {@code minos check} prints of it: every anomaly, the witnesses, warnings and hints.
 *
 * @param result its mode is empty when the history's reads name none
 * @param history the operations that the witnesses refer to; null if the check has no witnesses
 * @param vacuity why nothing was observed; null if something was
 * @param hints what would explain the first violation
 * @param evidence what a pass by a model rests on; null for any other result
 */
public record JudgedMode(
        ModeResult result,
        CheckResult check,
        @Nullable History history,
        @Nullable String vacuity,
        List<String> hints,
        @Nullable Evidence evidence) {
    private static final int KEYS_WARNED_OF = 5;
    private static final int LINE_LENGTH = 90;

    JudgedMode(
            ModeResult result,
            CheckResult check,
            @Nullable History history,
            @Nullable String vacuity,
            List<String> hints) {
        this(result, check, history, vacuity, hints, null);
    }

    JudgedMode withDoubt(Doubt doubt) {
        CheckResult doubted = check.withDoubt(doubt);
        return doubt.equals(doubted.doubt())
                ? new JudgedMode(
                        Judge.unknown(result, String.valueOf(doubted.reason())), doubted, null, null, List.of())
                : this;
    }

    /** Returns the result of a guarantee that is checked without a model. */
    static JudgedMode of(String name, String claim, CheckResult check) {
        ModeResult.Subject subject =
                new ModeResult.Subject(name.isEmpty() ? "the operations" : name, claim, null, false, false);
        ModeResult result = Judge.result(name, subject, Expectation.KEPT, check, Judge.size(check, 0, "", 0));
        return new JudgedMode(result, check, null, null, List.of());
    }

    /** Returns a copy whose verdict is unknown. */
    JudgedMode unknown(String reason) {
        return new JudgedMode(Judge.unknown(result, reason), CheckResult.unknown(reason), null, vacuity, List.of());
    }

    /** Returns the read mode, or null when the history's reads name none. */
    @Nullable
    String mode() {
        return result.mode().isEmpty() ? null : result.mode();
    }

    boolean vacuous() {
        return vacuity != null;
    }

    /** Returns what deserves a warning although it is no violation. */
    List<String> warnings() {
        return check.warnings().stream().map(AnomalyText::plain).distinct().toList();
    }

    /** Returns the figures of the check as lines of text. The result is empty if it has none. */
    List<String> figureLines() {
        List<String> lines = new ArrayList<>();
        check.figures().forEach((name, value) -> {
            String figure = name + " " + value;
            int last = lines.size() - 1;
            if (last >= 0 && lines.get(last).length() + figure.length() < LINE_LENGTH) {
                lines.set(last, lines.get(last) + ", " + figure);
            } else {
                lines.add(figure);
            }
        });
        return lines;
    }

    /** Returns the result of each key. The list is empty for a checker that does not work key by key. */
    List<KeyResult> keyResults() {
        Verdict verdict = check.verdict();
        return verdict == null ? List.of() : verdict.keys();
    }

    /** Returns the keys without a verdict of their own, if another key is violated. */
    List<KeyResult> undecided() {
        return violated()
                ? keyResults().stream()
                        .filter(key -> key.decision() == KeyResult.Decision.UNKNOWN)
                        .toList()
                : List.of();
    }

    /** Returns a sentence about {@link #undecided}, or null if there are none. */
    @Nullable
    String undecidedNote() {
        List<KeyResult> undecided = undecided();
        if (undecided.isEmpty()) {
            return null;
        }
        String names = AnomalyText.first(undecided.stream().map(KeyResult::key), KEYS_WARNED_OF);
        boolean stopped = undecided.stream().anyMatch(key -> key.limit() == Limit.GRACE_PERIOD);
        return undecided.size() + " of " + result.size().keys() + " keys left undecided (" + names
                + "): "
                + (stopped
                        ? Limit.GRACE_PERIOD.reason() + "; use --exhaustive to check them"
                        : undecided.get(0).reason());
    }

    /** Returns the engines that decided, with commas. The result is empty if none did. */
    String engines() {
        Verdict verdict = check.verdict();
        return verdict == null ? "" : verdict.engines();
    }

    /** Returns whether the guarantee is neither linearizability nor a consistency level. */
    boolean isInvariant() {
        return !result.subject().linearizability() && result.subject().level() == null;
    }

    boolean violated() {
        return check.validity() == Validity.INVALID;
    }

    boolean unknown() {
        return check.validity() == Validity.UNKNOWN;
    }

    List<Counterexample> counterexamples() {
        return check.verdict() instanceof Verdict.Violated violated ? violated.counterexamples() : List.of();
    }

    /** Returns the indexes of the operations that are shown: of the first anomaly of each name, and of the measures. */
    Stream<Integer> shown() {
        Set<String> names = new HashSet<>();
        Stream<Integer> ofAnomalies = counterexamples().isEmpty()
                ? check.anomalies().stream()
                        .filter(one -> names.add(one.name()))
                        .flatMap(one -> one.operations().stream())
                : counterexamples().get(0).shown().stream().map(Operation::index);
        return Stream.concat(ofAnomalies, MeasuresText.cited(result.measures()));
    }

    /** Returns what is impossible, or why it is not known, or null for a linearizable history. */
    @Nullable
    String reason() {
        return check.anomalies().isEmpty()
                ? check.reason()
                : check.anomalies().get(0).description();
    }
}
