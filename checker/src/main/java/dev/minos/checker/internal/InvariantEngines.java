package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.internal.dispatch.CheckRun;
import dev.minos.checker.internal.dispatch.InvariantCheck;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.List;
import java.util.stream.IntStream;

/** Checks an invariant instead of searching for a linearization. */
public final class InvariantEngines extends Engines {
    private final Invariant invariant;

    public InvariantEngines(Invariant invariant) {
        this.invariant = invariant;
    }

    @Override
    public CheckResult check(History history, CheckRun run) {
        return InvariantCheck.of(invariant, history, run.options()).result(run);
    }

    @Override
    public boolean isVacuous(History history, CheckOptions options) {
        return IntStream.range(0, history.size())
                .noneMatch(op -> history.f(op).equals(Operation.READ)
                        ? isRead(history, op, options)
                        : history.outcome(op) == Outcome.OK && invariant.observes(history.f(op)));
    }

    @Override
    public List<String> warnings(History history) {
        return invariant.warnings(history);
    }
}
