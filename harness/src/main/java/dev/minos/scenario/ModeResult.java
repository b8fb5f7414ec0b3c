package dev.minos.scenario;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Validity;
import dev.minos.checker.measure.ModeConsistency;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking the reads of one mode, together with all operations that change or order the keys, or of
 * checking another guarantee of the workload.
 *
 * @param violations the counterexamples to linearizability; empty for a checker that does not work key by key
 * @param anomalies what was violated, by name and with evidence, for any workload
 * @param details further facts that the checker reported, by name
 * @param figures the numbers that the checker reported, by name
 * @param measures how far the reads were from linearizable; null if not measured
 * @param subject what was checked
 * @param bound whether the mode kept its staleness bound; null if it has none
 * @param claims the checks of the mode's own guarantees, such as sequential consistency, which apply regardless of the
 *     scenario's expectation
 */
public record ModeResult(
        String mode,
        Word verdict,
        Expectation expectation,
        Size size,
        @Nullable String reason,
        List<Violation> violations,
        @Nullable StaleReads staleness,
        @Nullable ModeConsistency measures,
        List<Anomaly> anomalies,
        Map<String, List<String>> details,
        Map<String, BigDecimal> figures,
        Subject subject,
        @Nullable StalenessBound bound,
        List<Check> claims) {
    /** The key in {@link #details} for the anomalies that were found but that the mode's level allows. */
    public static final String ALLOWED_ANOMALIES = "allowed";

    public ModeResult {
        claims = List.copyOf(claims);
        violations = List.copyOf(violations);
        anomalies = List.copyOf(anomalies);
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }

    /**
     * The reads or the guarantee that a result is about.
     *
     * @param title the name in messages, such as {@code consistent reads}
     * @param claim the guarantee, as the rest of a sentence that begins with the title
     * @param level the consistency level that was checked; null if the workload has none
     * @param linearizability whether the guarantee is linearizability
     * @param nodeLocal whether each node serves the mode from its own replica
     */
    public record Subject(
            String title, String claim, @Nullable String level, boolean linearizability, boolean nodeLocal) {}

    /** Returns the verdict in terms that fit every workload. */
    public Validity validity() {
        return verdict.isGood() ? Validity.VALID : verdict == Word.VIOLATED ? Validity.INVALID : Validity.UNKNOWN;
    }

    /** The verdict on a mode: good, violated or unknown. An unknown mode has not passed. */
    public enum Word {
        LINEARIZABLE,
        /** The mode satisfies its guarantee, which is not linearizability. */
        KEPT,
        VIOLATED,
        UNKNOWN;

        public boolean isGood() {
            return this == LINEARIZABLE || this == KEPT;
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The size of a check, its duration and the engine that made it.
     *
     * @param violatedKeys how many keys have no linearization; not all of them are shown
     */
    public record Size(long operations, int keys, int violatedKeys, double millis, String engine) {}

    /**
     * A minimal set of operations that has no linearization.
     *
     * @param operations invocation indexes in the history's file
     * @param roles the role of each operation in the violation, in words
     * @param example what the checker found, for diagrams
     * @param roleTypes the type of each role; empty if unknown
     */
    public record Violation(
            String key,
            String sentence,
            List<Integer> operations,
            Map<Integer, String> roles,
            @Nullable Counterexample example,
            Map<Integer, Counterexample.Role> roleTypes) {
        public Violation {
            operations = List.copyOf(operations);
            roles = Map.copyOf(roles);
            roleTypes = Map.copyOf(roleTypes);
        }
    }

    /** The number of stale reads, and the age of the values that the reads returned. */
    public record StaleReads(
            long reads, long stale, double p50Millis, double p99Millis, double maxMillis, long maxVersions) {}

    /**
     * Returns whether the mode violated its staleness bound. Its violations and anomalies are then those of the bound.
     */
    public boolean violatesBound() {
        return bound != null && bound.status() == StalenessBound.Status.VIOLATED;
    }

    /**
     * Returns whether the mode violated its staleness bound or one of its {@link #claims}, which no expectation allows.
     */
    public boolean violatesClaim() {
        return violatesBound() || claims.stream().anyMatch(claim -> claim.status() == Check.Status.FAILED);
    }

    /**
     * Returns whether the mode met its expectation and violated no claim. An unknown verdict meets only {@code ANY}.
     */
    public boolean met() {
        if (violatesClaim()) {
            return false;
        }
        return switch (expectation) {
            case LINEARIZABLE, KEPT -> verdict.isGood();
            case VIOLATION -> verdict == Word.VIOLATED;
            case ANY -> true;
        };
    }
}
