package dev.minos.checker.txn;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.checker.txn.internal.decide.Decision;
import dev.minos.checker.txn.internal.observe.Caveats;
import dev.minos.checker.txn.internal.observe.Observations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** What {@link Isolation#check} found. Instances are immutable. */
public final class IsolationResult {
    private final List<IsolationLevel> requested;
    private final Map<IsolationLevel, Validity> verdicts;
    private final List<Anomaly> anomalies;
    private final @Nullable String reason;
    private final List<String> found;
    private final @Nullable String ownWriteWarning;
    private final List<Doubt> doubts = new ArrayList<>();
    private final BiFunction<CheckResult, CheckOptions, CheckResult> rules;
    private final int transactions;
    private final int keys;
    private final boolean vacuous;

    /**
     * Creates the result of a check that has seen all transactions.
     *
     * @param rules applies the rules of doubt to the result as read
     */
    IsolationResult(
            Observations seen,
            List<IsolationLevel> requested,
            Decision decision,
            BiFunction<CheckResult, CheckOptions, CheckResult> rules) {
        this.rules = rules;
        this.requested = List.copyOf(requested);
        verdicts = decision.verdicts();
        anomalies = decision.anomalies();
        transactions = seen.okTransactions();
        reason = transactions == 0
                ? "there is nothing to check: " + Caveats.nothingCommitted(seen.history())
                : decision.reason();
        found = counts(anomalies, seen.counts());
        boolean allowed = anomalies.stream().noneMatch(anomaly -> anomaly.name().equals("internal"));
        ownWriteWarning = allowed ? seen.ownWriteWarning() : null;
        String changed = Caveats.changedSteps(seen.history());
        if (changed != null) {
            doubts.add(Doubt.Kind.UNUSED_RESULTS.ofPass(changed));
        }
        String ignored = Caveats.ignoredResult(seen.history());
        if (ignored != null) {
            doubts.add(Doubt.Kind.UNUSED_RESULTS.ofPass(ignored));
            doubts.add(Doubt.Kind.UNUSED_RESULTS.ofViolation(ignored));
        }
        keys = seen.keys();
        vacuous = !seen.hasReads();
    }

    /** Creates the result of a check that ended before it had seen all transactions. */
    IsolationResult(List<IsolationLevel> requested, String reason) {
        this.requested = List.copyOf(requested);
        this.reason = reason;
        verdicts = Map.of();
        anomalies = List.of();
        found = List.of();
        ownWriteWarning = null;
        rules = (asRead, options) -> asRead;
        transactions = keys = 0;
        vacuous = false;
    }

    /** Returns the number of anomalies of each listed name. The result is empty if all are listed. */
    private static List<String> counts(List<Anomaly> listed, Map<String, Integer> direct) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        listed.forEach(anomaly -> counts.merge(anomaly.name(), 1, Integer::sum));
        if (counts.entrySet().stream().allMatch(count -> count.getValue() >= direct.getOrDefault(count.getKey(), 0))) {
            return List.of();
        }
        return counts.entrySet().stream()
                .map(count -> direct.getOrDefault(count.getKey(), count.getValue()) + " " + count.getKey())
                .toList();
    }

    /**
     * Returns the verdict for all requested levels together, with the anomalies that they forbid: one cycle for each
     * name, and at most ten of any other name. It is unknown if the history {@link #isVacuous}. Its details are
     * {@code holds}, {@code not} and {@code undecided}, and {@code found}, such as "13 G1a", if there are more
     * anomalies than it lists. It warns of a transaction that misses its own write. A {@link Doubt} makes it unknown.
     */
    public CheckResult result() {
        return result(CheckOptions.defaults());
    }

    /** Returns the verdict like {@link #result()}, but without the doubts that the options ignore. */
    public CheckResult result(CheckOptions options) {
        return rules.apply(asRead(options), options);
    }

    CheckResult asRead(CheckOptions options) {
        if (vacuous && transactions > 0) {
            return CheckResult.unknown("there is nothing to check: no ok transaction reads");
        }
        CheckResult result = reason == null ? CheckResult.of(transactions, anomalies) : CheckResult.unknown(reason);
        result = ownWriteWarning == null ? result : result.withWarning(ownWriteWarning);
        result = found.isEmpty() ? result : result.withDetail("found", found);
        if (transactions > 0) {
            result = result.withDetail("holds", texts(strongestHolding()))
                    .withDetail("not", texts(weakestRefuted()))
                    .withDetail("undecided", texts(undecided()));
        }
        for (Doubt doubt : doubts) {
            result = result.doubt() == null ? Doubts.raise(doubt, result, options) : result;
        }
        return result;
    }

    /** Returns whether no ok transaction reads, so that any store would pass. */
    public boolean isVacuous() {
        return vacuous;
    }

    /** Returns how many keys the transactions use. */
    public int keys() {
        return keys;
    }

    /** Returns the verdict for one level, requested or not. */
    public Validity validity(IsolationLevel level) {
        return verdicts.getOrDefault(level, Validity.UNKNOWN);
    }

    /**
     * Returns the levels that hold and that no other holding level implies, among Elle's decided levels and the
     * requested ones.
     */
    public List<IsolationLevel> strongestHolding() {
        List<IsolationLevel> all = levels(Validity.VALID);
        return all.stream()
                .filter(level -> all.stream().noneMatch(other -> other != level && other.implies(level)))
                .toList();
    }

    /**
     * Returns the levels that are refuted and imply no other refuted level, among Elle's decided levels and the
     * requested ones.
     */
    public List<IsolationLevel> weakestRefuted() {
        List<IsolationLevel> all = levels(Validity.INVALID);
        return all.stream()
                .filter(level -> all.stream().noneMatch(other -> other != level && level.implies(other)))
                .toList();
    }

    /** Returns the levels that are unknown, among Elle's decided levels and the requested ones. */
    public List<IsolationLevel> undecided() {
        return levels(Validity.UNKNOWN);
    }

    /** Returns the names of the anomalies, sorted, each once. */
    public List<String> anomalyTypes() {
        return anomalies.stream().map(Anomaly::name).distinct().sorted().toList();
    }

    /**
     * Returns the levels with this verdict. Programs read these lists as Elle's, so a level that Elle lacks appears
     * only on request.
     */
    private List<IsolationLevel> levels(Validity validity) {
        List<IsolationLevel> decided = IsolationLevel.decided().stream()
                .filter(level -> level != IsolationLevel.STRONG_SESSION_CAUSAL)
                .toList();
        return Arrays.stream(IsolationLevel.values())
                .filter(level -> decided.contains(level) || requested.contains(level))
                .filter(level -> validity(level) == validity)
                .toList();
    }

    private static List<String> texts(List<IsolationLevel> levels) {
        return levels.stream().map(IsolationLevel::text).toList();
    }
}
