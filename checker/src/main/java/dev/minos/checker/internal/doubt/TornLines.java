package dev.minos.checker.internal.doubt;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.internal.column.Sources;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether the complete form of a torn last line could explain a violation. */
final class TornLines {
    private TornLines() {}

    static @Nullable String explain(Question question) {
        History history = question.history;
        List<Sources.Tear> tears = history.origin().sources().tears().stream()
                .filter(Sources.Tear::hidesUpdate)
                .toList();
        Set<Integer> affected =
                tears.stream().flatMap(tear -> affected(history, tear)).collect(Collectors.toSet());
        boolean mayExplain = !tears.isEmpty()
                && question.result.anomalies().stream()
                        .allMatch(
                                one -> one.operations().isEmpty() || !Collections.disjoint(one.operations(), affected));
        return mayExplain
                ? tears.stream().map(Sources.Tear::description).collect(Collectors.joining("; "))
                        + ". The complete line may explain the violation; complete it and end it, or delete it"
                : null;
    }

    /** The indexes of the operation on the torn line and of the completed ones that need not precede it. */
    private static Stream<Integer> affected(History history, Sources.Tear tear) {
        int torn = IntStream.range(0, history.size())
                .filter(op -> history.invokedLine(op) == tear.line())
                .findFirst()
                .orElse(History.NONE);
        IntPredicate mayFollow = torn == History.NONE
                ? afterLastInvocations(history, tear)
                : op -> !history.f(torn).equals(Operation.READ) && history.completed(op) > history.invoked(torn);
        return IntStream.range(0, history.size())
                .filter(op -> op == torn || (history.completed(op) != History.NEVER && mayFollow.test(op)))
                .mapToObj(history::index);
    }

    /** A line that was left out has no time, but it is the next operation of some process of its file. */
    private static IntPredicate afterLastInvocations(History history, Sources.Tear tear) {
        Sources sources = history.origin().sources();
        IntPredicate isOfFile = op -> sources.start(history.invokedLine(op)) == sources.start(tear.line());
        Map<Integer, Integer> lastInvoked = new HashMap<>();
        IntStream.range(0, history.size())
                .filter(isOfFile)
                .forEach(op -> lastInvoked.put(history.process(op), history.invoked(op)));
        int earliest = lastInvoked.isEmpty() ? 0 : Collections.min(lastInvoked.values());
        IntPredicate endsLater = op -> history.completed(op) > earliest;
        return lastInvoked.size() == 1 ? endsLater.and(isOfFile.negate()) : endsLater;
    }
}
