package dev.minos.checker;

import dev.minos.checker.KeyResult.Opinion;
import dev.minos.checker.internal.text.Phrases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a history against any guarantee: valid, invalid with named anomalies, or unknown with a
 * reason. {@link Verdict} is the special case for linearizability, key by key. Instances are immutable.
 *
 * <pre>{@code
 * List<Anomaly> anomalies = new ArrayList<>();
 * anomalies.add(Anomaly.of("wrong-total", "A read saw a total of 97, not 100.", Evidence.of("read 40 and 57", read)));
 * return CheckResult.of(reads, anomalies);
 * }</pre>
 */
public final class CheckResult {
    private final Validity validity;
    private final long operations;
    private final List<Anomaly> anomalies;
    private final @Nullable String reason;
    private final Map<String, List<String>> details;
    private final List<String> warnings;
    private final Map<String, Number> figures;
    private final @Nullable Verdict verdict;
    private final @Nullable Doubt doubt;

    private CheckResult(
            Validity validity,
            long operations,
            List<Anomaly> anomalies,
            @Nullable String reason,
            @Nullable Verdict verdict) {
        this.validity = validity;
        this.operations = operations;
        this.anomalies = List.copyOf(anomalies);
        this.reason = reason;
        this.details = Map.of();
        this.warnings = List.of();
        this.figures = Map.of();
        this.verdict = verdict;
        this.doubt = null;
    }

    private CheckResult(CheckResult base, Doubt doubt, String reason) {
        this.validity = Validity.UNKNOWN;
        this.operations = base.operations;
        this.anomalies = List.of();
        this.reason = reason;
        // Without keys, the details are verdicts themselves, such as the levels that hold.
        this.details = base.verdict == null ? Map.of() : base.details;
        this.warnings = base.warnings;
        this.figures = base.figures;
        this.verdict =
                base.verdict == null ? null : new Verdict.Unknown(reason, base.verdict.keys(), base.verdict.nanos());
        this.doubt = doubt;
    }

    private CheckResult(
            CheckResult base, Map<String, List<String>> details, List<String> warnings, Map<String, Number> figures) {
        this.validity = base.validity;
        this.operations = base.operations;
        this.anomalies = base.anomalies;
        this.reason = base.reason;
        this.details = details;
        this.warnings = warnings;
        this.figures = figures;
        this.verdict = base.verdict;
        this.doubt = base.doubt;
    }

    /**
     * Returns the result of a complete check: invalid if it found an anomaly, unknown if it had nothing to check,
     * otherwise valid.
     *
     * @param operations how many operations were checked; count only those that could have shown an anomaly
     */
    public static CheckResult of(long operations, List<Anomaly> anomalies) {
        if (operations < 0) {
            throw new IllegalArgumentException("the number of checked operations is negative: " + operations);
        }
        if (operations == 0 && anomalies.isEmpty()) {
            return unknown("the checker found no operation to check");
        }
        Validity validity = anomalies.isEmpty() ? Validity.VALID : Validity.INVALID;
        return new CheckResult(validity, operations, anomalies, null, null);
    }

    /** Returns the result of a check that could not decide, for instance because its time ran out. */
    public static CheckResult unknown(String reason) {
        if (reason.isBlank()) {
            throw new IllegalArgumentException("an unknown result needs a reason");
        }
        return new CheckResult(Validity.UNKNOWN, 0, List.of(), reason, null);
    }

    /** Returns the result of a linearizability verdict, with one anomaly for each counterexample. */
    public static CheckResult of(Verdict verdict) {
        return of(verdict, Anomaly::of);
    }

    /**
     * Returns the result of a linearizability verdict, with anomalies that the caller makes from the counterexamples.
     */
    public static CheckResult of(Verdict verdict, Function<Counterexample, Anomaly> naming) {
        if (verdict instanceof Verdict.Violated violated) {
            List<Anomaly> found =
                    violated.counterexamples().stream().map(naming).toList();
            return new CheckResult(Validity.INVALID, verdict.operations(), found, null, verdict)
                    .withOpinions(verdict.keys());
        }
        String reason = verdict instanceof Verdict.Unknown unknown ? unknown.reason() : null;
        Validity validity = reason == null ? Validity.VALID : Validity.UNKNOWN;
        return new CheckResult(validity, verdict.operations(), List.of(), reason, verdict).withOpinions(verdict.keys());
    }

    /** Adds the number of keys with each opinion as a detail, if Knossos was asked. */
    private CheckResult withOpinions(List<KeyResult> keys) {
        if (keys.isEmpty() || keys.get(0).knossos() == null) {
            return this;
        }
        List<String> counts = new ArrayList<>();
        String total = " of " + Phrases.count(keys.size(), "key");
        for (Opinion opinion : Opinion.values()) {
            long count = keys.stream().filter(key -> key.knossos() == opinion).count();
            if (count > 0 || opinion == Opinion.AGREED || opinion == Opinion.OUT_OF_TIME) {
                counts.add(opinion.text + " on " + count + (opinion == Opinion.AGREED ? total : ""));
            }
        }
        return withDetail("Knossos", counts);
    }

    /** Returns a copy with one more named fact, such as the isolation levels that the history refutes. */
    public CheckResult withDetail(String name, List<String> values) {
        Map<String, List<String>> more = new LinkedHashMap<>(details);
        more.put(name, List.copyOf(values));
        return new CheckResult(this, Collections.unmodifiableMap(more), warnings, figures);
    }

    /**
     * Returns an unknown result if this one has the verdict that the doubt would reverse, and otherwise this result.
     */
    public CheckResult withDoubt(Doubt raised) {
        return validity == raised.about() ? new CheckResult(this, raised, raised.reason()) : this;
    }

    /**
     * Returns a copy with one more warning: something worth knowing that cannot reverse the verdict, such as an anomaly
     * that the guarantee allows. A repeated warning counts once.
     *
     * @param warning a clause that fits after "warning: ", without a final period
     */
    public CheckResult withWarning(String warning) {
        if (warning.isBlank()) {
            throw new IllegalArgumentException("a warning needs a text");
        }
        List<String> more =
                Stream.concat(warnings.stream(), Stream.of(warning)).distinct().toList();
        return new CheckResult(this, details, more, figures);
    }

    /** Returns a copy with one more named number, such as {@code lost-count}. A unit is the end of the name. */
    public CheckResult withFigure(String name, Number value) {
        if (!Double.isFinite(value.doubleValue())) {
            throw new IllegalArgumentException("the figure " + name + " is " + value);
        }
        Map<String, Number> more = new LinkedHashMap<>(figures);
        more.put(name, value);
        return new CheckResult(this, details, warnings, Collections.unmodifiableMap(more));
    }

    /** Returns whether the guarantee holds. */
    public Validity validity() {
        return validity;
    }

    /** Returns how many operations were checked. */
    public long operations() {
        return operations;
    }

    /** Returns the anomalies found. The result is empty unless the result is invalid. */
    public List<Anomaly> anomalies() {
        return anomalies;
    }

    /** Returns why the result is unknown, or null for the other results. */
    public @Nullable String reason() {
        return reason;
    }

    /** Returns the doubt that makes the result unknown, or null if there is none. */
    public @Nullable Doubt doubt() {
        return doubt;
    }

    /** Returns the facts added by {@link #withDetail}, in that order. */
    public Map<String, List<String>> details() {
        return details;
    }

    /** Returns the texts added by {@link #withWarning}, in that order. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the numbers added by {@link #withFigure}, in that order. */
    public Map<String, Number> figures() {
        return figures;
    }

    /** Returns the linearizability verdict that this result was made from, or null if there is none. */
    public @Nullable Verdict verdict() {
        return verdict;
    }

    @Override
    public String toString() {
        return switch (validity) {
            case VALID -> "valid";
            case UNKNOWN -> "unknown: " + reason;
            case INVALID ->
                "invalid: " + anomalies.stream().map(Anomaly::name).distinct().toList();
        };
    }
}
