package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Verdict;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects what was found about each object, and makes a verdict of it. Instances are for one thread. */
public final class Findings {
    private final String engine;
    private final long begunNanos = System.nanoTime();
    private final Map<String, KeyResult> results = new LinkedHashMap<>();
    /** The name of each object's anomaly. */
    private final Map<String, String> anomalies = new HashMap<>();

    /** @param engine what decides, as the verdict names it */
    public Findings(String engine) {
        this.engine = engine;
    }

    /** Records that nothing is wrong with an object. */
    public void good(String object, int operations) {
        put(object, Decision.LINEARIZABLE, operations, "", null);
    }

    /** Records a violation by some operations of an object, each with its role in the violation. */
    public void bad(String object, int operations, String anomaly, String sentence, Map<Operation, String> roles) {
        List<Operation> involved = roles.keySet().stream()
                .sorted(Comparator.comparingInt(Operation::invoked))
                .toList();
        Map<Integer, String> words = new HashMap<>();
        roles.forEach((operation, role) -> words.put(operation.index(), role));
        anomalies.put(object, anomaly);
        Operation culprit = involved.get(involved.size() - 1);
        put(
                object,
                Decision.VIOLATED,
                operations,
                sentence,
                new Counterexample(object, involved, words, Counterexample.Kind.OTHER, sentence, culprit, null, -1));
    }

    /** Records what an engine of the checker has found about an object. */
    public void add(KeyResult result) {
        results.put(String.valueOf(result.key()), result);
    }

    private void put(
            String object, Decision decision, int operations, String reason, @Nullable Counterexample counterexample) {
        results.put(
                object, new KeyResult(object, decision, operations, engine, 0, 0, reason, List::of, counterexample));
    }

    public Verdict verdict() {
        List<KeyResult> all = new ArrayList<>(results.values());
        long nanos = System.nanoTime() - begunNanos;
        if (all.stream().anyMatch(result -> result.decision() == Decision.VIOLATED)) {
            return new Verdict.Violated(all, nanos);
        }
        return all.stream()
                .filter(result -> result.decision() == Decision.UNKNOWN)
                .findFirst()
                .<Verdict>map(result -> new Verdict.Unknown(result.reason(), all, nanos))
                .orElseGet(() -> new Verdict.Linearizable(all, nanos));
    }

    /** Returns the verdict with its anomalies named. */
    public CheckResult result() {
        return CheckResult.of(verdict(), example -> {
            String name = anomalies.get(String.valueOf(example.key()));
            return name == null ? Anomaly.of(example) : Anomaly.of(name, example);
        });
    }

    /** Returns the unknown verdict of a history in which nothing could have gone wrong. */
    public static Verdict nothing(String why) {
        return new Verdict.Unknown("nothing to check: " + why, List.of(), 0);
    }

    /** Returns a map of two operations, in this order, to their roles. */
    public static Map<Operation, String> roles(Operation first, String itsRole, Operation second, String role) {
        Map<Operation, String> roles = new LinkedHashMap<>();
        roles.put(first, itsRole);
        roles.put(second, role);
        return roles;
    }
}
