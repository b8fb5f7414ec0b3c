package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import dev.minos.history.internal.column.EqualTimes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides a pass again if the history lacks the order of some clients among equal times; {@link EqualTimes} explains why
 * it may. The engines of linearizability get the order of all clients as a constraint. The order of any one client fits into
 * the history itself, so every check can prove a violation by it, with its usual explanation.
 */
final class ClientOrders {
    private ClientOrders() {}

    static CheckResult decide(Question question) {
        History history = question.history;
        EqualTimes ties = history.equalTimes();
        if (ties == null || ties.dropped().isEmpty()) {
            return question.result;
        }
        // The dependency graph of transactions has the order of every client.
        if (question.guarantee == Doubts.Guarantee.ISOLATION || question.result.validity() != Validity.VALID) {
            return question.result;
        }
        ConfiguredModel<?> model = question.model();
        boolean perKey = model != null && model.perKey();
        // The weaker checks compare two operations at a time, so the order of one client at a time is enough for them.
        boolean isProved = question.guarantee != Doubts.Guarantee.LINEARIZABILITY;
        CheckResult constrained = isProved ? null : question.withClientOrders(true);
        if (constrained != null && constrained.validity() == Validity.VALID) {
            return constrained;
        }
        // A pass with an invented order between the clients is certain too.
        if (question.check(history.withOrderOf(EqualTimes.EVERY_CLIENT, perKey)).validity() == Validity.VALID) {
            return question.result;
        }
        List<Integer> clients = new ArrayList<>(List.of(EqualTimes.ANY_CLIENT));
        clients.addAll(ties.dropped());
        for (int client : clients) {
            History ordered = history.withOrderOf(client, perKey);
            Validity validity = question.check(ordered).validity();
            if (validity == Validity.INVALID) {
                return renumbered(question.explain(ordered), ordered, history);
            } else if (validity == Validity.UNKNOWN) {
                isProved = false;
                break;
            }
        }
        if (constrained != null && constrained.validity() == Validity.UNKNOWN) {
            constrained = question.withClientOrders(false);
        }
        if (isProved || (constrained != null && constrained.validity() != Validity.UNKNOWN)) {
            return constrained == null ? question.result : constrained;
        }
        String cause = !question.trials.isOver()
                ? "no order was found that keeps the order of them all; record finer times"
                : "the time ran out in the search for an order that keeps the order of them all; raise --timeout, or"
                        + " record finer times";
        Doubt doubt = Doubt.Kind.EQUAL_TIMES.ofPass(
                "several clients completed an operation and invoked the next at the same time, and " + cause);
        return Doubts.raise(doubt, question.result, question.options);
    }

    /** The witnesses of the other keys name operations by their numbers, which differ between the two histories. */
    private static CheckResult renumbered(CheckResult found, History ordered, History history) {
        if (!(found.verdict() instanceof Verdict.Violated violated)
                || !found.figures().isEmpty()) {
            return found;
        }
        Map<Integer, Integer> numbers = new HashMap<>();
        IntStream.range(0, history.size()).forEach(op -> numbers.put(history.index(op), op));
        List<KeyResult> keys = violated.keys().stream()
                .map(key -> new KeyResult(
                        key.key(),
                        key.decision(),
                        key.operations(),
                        key.engine(),
                        key.nanos(),
                        key.explainNanos(),
                        key.reason(),
                        () -> key.witness().operations().stream()
                                .map(op -> numbers.getOrDefault(ordered.index(op), op))
                                .toList(),
                        key.counterexample(),
                        key.limit()))
                .toList();
        return CheckResult.of(new Verdict.Violated(keys, violated.nanos()));
    }
}
