package dev.minos.checker.internal.jepsen;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.invariant.Invariant.Result;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the operations of a counterexample, each with the fact that it contributes. One thread. */
final class Proof {
    private final History history;
    private final SortedMap<Integer, String> facts = new TreeMap<>();
    private @Nullable String start;

    Proof(History history) {
        this.history = history;
    }

    /** The first fact about an operation stands. */
    Proof with(int op, String fact) {
        facts.putIfAbsent(op, fact);
        return this;
    }

    /** The state that replaces operations which are left out. */
    void startingAt(String state) {
        start = state;
    }

    /** "the read of key 3 by process 1 (#12)". */
    static String name(History history, int op) {
        return Phrases.operation(history.operation(op)) + " (#" + history.index(op) + ")";
    }

    /** "once", "twice", "3 times". */
    static String times(long count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    Result of(String anomaly, int culprit, String sentence) {
        Map<Integer, String> roles = new HashMap<>();
        facts.forEach((op, fact) -> roles.put(history.index(op), fact));
        List<Operation> shown = facts.keySet().stream().map(history::operation).toList();
        Operation blamed = history.operation(culprit);
        return Result.violated(
                anomaly,
                new Counterexample(
                        blamed.key(),
                        shown,
                        roles,
                        Counterexample.Kind.OTHER,
                        Phrases.capitalized(sentence),
                        blamed,
                        null,
                        start,
                        -1));
    }
}
