package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.invariant.Invariant.Result;
import dev.minos.checker.internal.invariant.Tally;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the anomalies of logs, and explains the first one of the most basic kind. Instances are for one thread. */
final class LogFindings {
    /**
     * The kinds of anomalies. An anomaly of one kind can cause those of the later kinds, so it is the better
     * explanation.
     */
    enum Kind {
        INCONSISTENT_OFFSETS,
        DUPLICATE_MESSAGE,
        UNEXPECTED_MESSAGE,
        ABORTED_READ,
        FUTURE_READ,
        NONMONOTONIC_SEND,
        NONMONOTONIC_POLL,
        POLL_SKIP,
        LOST_MESSAGE,
        UNSEEN_MESSAGE;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private record Finding(int culprit, Supplier<Result> explanation) {}

    private final Tally tally;
    private final Supplier<Proof> proofs;
    private final Map<Kind, Finding> first = new EnumMap<>(Kind.class);
    private final Set<String> warned = new HashSet<>();

    LogFindings(Tally tally, Supplier<Proof> proofs) {
        this.tally = tally;
        this.proofs = proofs;
    }

    /**
     * Counts an anomaly, and keeps the earliest of its kind for the explanation.
     *
     * @param sentence adds the evidence to the proof, and says what happened; it is given "key K" as a subject
     */
    void add(Kind kind, String key, int culprit, BiFunction<Proof, String, String> sentence) {
        tally.count(kind.text(), 1);
        Finding earlier = first.get(kind);
        if (earlier == null || culprit < earlier.culprit) {
            first.put(kind, new Finding(culprit, () -> {
                Proof proof = proofs.get();
                return proof.of(kind.text(), culprit, sentence.apply(proof, key(key)));
            }));
        }
    }

    /** Counts every occurrence of a warning, and reports the text of the first. */
    void warn(String name, Supplier<String> warning) {
        count(name, "", () -> tally.warn(warning.get()));
    }

    /** Counts every occurrence of a tolerated anomaly, which no correct log has, and reports the text of the first. */
    void tolerate(String name, Supplier<String> anomaly) {
        count(name, "tolerated", () -> tally.tolerate(anomaly.get()));
    }

    private void count(String name, String grade, Runnable ifFirst) {
        tally.count(name, 1);
        if (warned.add(name + grade)) {
            ifFirst.run();
        }
    }

    static String key(String key) {
        return "key " + Tally.text(key);
    }

    /** Returns the explanation of the first anomaly of the most basic kind, or null if there is no anomaly. */
    @Nullable
    Result violation() {
        return first.values().stream()
                .findFirst()
                .map(finding -> finding.explanation.get())
                .orElse(null);
    }
}
