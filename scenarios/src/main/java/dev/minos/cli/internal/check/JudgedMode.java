package dev.minos.cli.internal.check;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Limit;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.cli.ExitCode;
import dev.minos.history.History;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What was found of one read mode of a history: of everything that is not a read, and the reads of that mode.
 *
 * @param mode null when the history's reads name none
 * @param operations how many operations were judged
 * @param nanos how long the check took
 * @param expectation what {@code run.json} expects of the mode; null without one
 * @param good what a verdict without violation is called
 * @param measures the weaker consistency that it had; null if nobody asked
 * @param history what was judged; null if there was nothing, or something else than keys that hold values
 */
public record JudgedMode(
        @Nullable String mode,
        int operations,
        int keys,
        CheckResult result,
        long nanos,
        @Nullable Expected expectation,
        String good,
        @Nullable ModeConsistency measures,
        @Nullable History history,
        Remarks remarks) {

    /** The word for an invariant that holds. */
    public static final String VALID = "valid";

    private static final int KEYS_WARNED_OF = 5;

    /**
     * What a user should know beside the verdict.
     *
     * @param vacuous why nothing was observed; null if something was
     * @param hints what would explain the first violation
     */
    record Remarks(@Nullable String vacuous, List<String> hints) {
        static final Remarks NONE = new Remarks(null, List.of());
    }

    /** What a run expects of a mode. */
    enum Expected {
        LINEARIZABLE("linearizable"),
        KEPT("kept"),
        VIOLATION("violation"),
        /** A violation, but the run did not come to its end: it may not have come to the violation either. */
        VIOLATION_YET_TO_COME("violation"),
        ANY("any");

        private final String word;

        Expected(String word) {
            this.word = word;
        }

        /** By the word in {@code run.json}; null for another word. */
        static @Nullable Expected of(String word) {
            for (Expected expected : values()) {
                if (expected.word().equals(word)) {
                    return expected;
                }
            }
            return null;
        }

        String word() {
            return word;
        }
    }

    /** Unknown instead of linearizable if nothing was observed that could have been wrong. */
    JudgedMode unknownIfVacuous() {
        if (!vacuous() || result.validity() != Validity.VALID) {
            return this;
        }
        Verdict unknown = new Verdict.Unknown("there is nothing to check: " + remarks.vacuous(), keyResults(), nanos);
        return new JudgedMode(
                mode, operations, keys, CheckResult.of(unknown), nanos, expectation, good, measures, history, remarks);
    }

    boolean vacuous() {
        return remarks.vacuous() != null;
    }

    /** What deserves a warning although it is no violation. */
    List<String> warnings() {
        if (result.validity() != Validity.VALID) {
            return List.of();
        }
        if (vacuous()) {
            return List.of("vacuous history: " + remarks.vacuous()
                    + ", so any store would pass; --fail-on-vacuous makes this exit 2");
        }
        return keyResults().stream()
                .filter(key -> good.equals(VALID) && !key.reason().isEmpty())
                .limit(KEYS_WARNED_OF)
                .map(key -> (key.key() == null ? "" : "key " + key.key() + ": ") + key.reason())
                .toList();
    }

    /** A mode that the run expects something of, but that no operation has. */
    static JudgedMode unseen(String mode, @Nullable Expected expectation) {
        CheckResult none = CheckResult.unknown("no read has this mode");
        return new JudgedMode(mode, 0, 0, none, 0, expectation, "linearizable", null, null, Remarks.NONE);
    }

    /** Empty for a checker that does not work key by key. */
    List<KeyResult> keyResults() {
        Verdict verdict = result.verdict();
        return verdict == null ? List.of() : verdict.keys();
    }

    /** The keys without a verdict of their own, if another key is violated. */
    List<KeyResult> undecided() {
        return violated()
                ? keyResults().stream()
                        .filter(key -> key.decision() == KeyResult.Decision.UNKNOWN)
                        .toList()
                : List.of();
    }

    /** A sentence about {@link #undecided}; null if there are none. */
    @Nullable
    String undecidedNote() {
        List<KeyResult> undecided = undecided();
        if (undecided.isEmpty()) {
            return null;
        }
        String names = undecided.stream()
                .limit(KEYS_WARNED_OF)
                .map(key -> String.valueOf(key.key()))
                .collect(Collectors.joining(", "));
        boolean stopped = undecided.stream().anyMatch(key -> key.limit() == Limit.GRACE_PERIOD);
        return undecided.size() + " of " + keys + " keys left undecided (" + names
                + (undecided.size() > KEYS_WARNED_OF ? ", ..." : "") + "): "
                + (stopped
                        ? Limit.GRACE_PERIOD.reason() + "; use --exhaustive to check them"
                        : undecided.get(0).reason());
    }

    /** The engines that decided, with commas; empty if none did. */
    String engines() {
        Verdict verdict = result.verdict();
        return verdict == null ? "" : verdict.engines();
    }

    /** The verdict in a word. */
    String word() {
        return violated() ? "violated" : unknown() ? "unknown" : good;
    }

    boolean violated() {
        return result.validity() == Validity.INVALID;
    }

    boolean unknown() {
        return result.validity() == Validity.UNKNOWN;
    }

    List<Counterexample> counterexamples() {
        return result.verdict() instanceof Verdict.Violated violated ? violated.counterexamples() : List.of();
    }

    double millis() {
        return Math.round(nanos / 1e4) / 100.0;
    }

    /** What is impossible, or why it is not known; null for a linearizable history. */
    @Nullable
    String reason() {
        return result.anomalies().isEmpty()
                ? result.reason()
                : result.anomalies().get(0).description();
    }

    /** The exit code for this mode alone. */
    int exitCode() {
        if (expectation == Expected.ANY) {
            return ExitCode.AS_EXPECTED;
        }
        if (unknown()) {
            return ExitCode.UNKNOWN;
        }
        if (expectation == Expected.VIOLATION_YET_TO_COME) {
            return violated() ? ExitCode.AS_EXPECTED : ExitCode.UNKNOWN;
        }
        return violated() == (expectation == Expected.VIOLATION) ? ExitCode.AS_EXPECTED : ExitCode.VIOLATED;
    }
}
