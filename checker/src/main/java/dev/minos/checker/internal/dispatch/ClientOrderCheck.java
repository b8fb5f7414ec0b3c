package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Limit;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.order.BlockOrder;
import dev.minos.history.History;
import dev.minos.history.internal.column.EqualTimes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Decides the keys of a pass again with the order of every client among equal times as a constraint. The register engines and
 * most monitors need an order of intervals, which cannot hold that ({@link EqualTimes}). Thread-safe.
 */
public final class ClientOrderCheck {
    private final History history;
    private final EqualTimes ties;
    private final ModelCheck<?> check;

    private ClientOrderCheck(History history, Model<?> model) {
        this.history = history;
        this.ties = Objects.requireNonNull(history.equalTimes());
        this.check = new ModelCheck<>(
                history,
                ModelCheck.partition(model, history),
                model,
                new ModelInput(model, history),
                Engine.AUTO,
                ties);
    }

    /** @param most {@code LITTLE} bounds the steps of each key */
    public static CheckResult check(History history, CheckOptions options, Verdict pass, Effort most) {
        ClientOrderCheck orders =
                new ClientOrderCheck(history, ModelEngines.of(options.model()).specification(options));
        long start = System.nanoTime();
        Set<Integer> tried = ConcurrentHashMap.newKeySet();
        PartCheck.Decider decider = (part, budget, effort) -> {
            if (most == Effort.LITTLE && !tried.add(part)) {
                throw new SearchBudget.Exceeded(Limit.STEPS);
            }
            return orders.decide(part, pass.keys().get(part), budget, most == Effort.LITTLE ? most : effort);
        };
        List<KeyResult> keys = PartCheck.run(
                history, orders.check.partition(), new CheckRun(options, start, done -> {}), () -> decider);
        return new CheckRun(options, start - pass.nanos(), done -> {}).result(keys);
    }

    private KeyResult decide(int part, KeyResult passed, SearchBudget budget, Effort effort) {
        List<Integer> witness = passed.witness().operations();
        int[] invoked = witness.stream().mapToInt(history::invoked).toArray();
        int[][] predecessors = ties.predecessors(
                invoked, witness.stream().mapToInt(history::completed).toArray());
        if (IntStream.range(0, invoked.length)
                        .allMatch(i -> Arrays.stream(predecessors[i]).allMatch(before -> before < i))
                || (Models.register(check.model()) && BlockOrder.exists(history, predecessors, witness))) {
            return passed;
        }
        Arrays.sort(invoked);
        return check.keepingClientOrder(part, at -> Arrays.binarySearch(invoked, at) >= 0, budget, effort);
    }
}
