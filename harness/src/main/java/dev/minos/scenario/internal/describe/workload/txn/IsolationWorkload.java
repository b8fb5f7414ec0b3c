package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.IsolationResult;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The workloads of random transactions whose history is checked against an isolation level. */
public final class IsolationWorkload {
    private static final String MAX_STEPS = "max-steps";
    private static final String WRITES_PER_KEY = "writes-per-key";
    private static final int MOST_STEPS = 100;
    private static final Set<String> LEVELS =
            IsolationLevel.decided().stream().map(IsolationLevel::text).collect(Collectors.toUnmodifiableSet());

    private interface Ranges extends Range.Declared {
        @Override
        default List<Range> ranges() {
            return List.of(
                    new Range(MAX_STEPS, 1, 4, 50),
                    new Range("keys", 1, 8, 2000),
                    new Range(WRITES_PER_KEY, 1, 32, 200));
        }
    }

    /** Transactions that append unique elements to lists. A read of a list shows the order of all its appends. */
    public static final class ListAppend implements WorkloadProvider, Ranges {
        @Override
        public WorkloadDefinition define(YamlMap settings) {
            return of(TransactionModel.LIST_APPEND, "read and append to lists", settings);
        }
    }

    /** Transactions that write unique values. Each reads a key before it first writes it, which shows the order of writes. */
    public static final class RwRegister implements WorkloadProvider, Ranges {
        @Override
        public WorkloadDefinition define(YamlMap settings) {
            return of(TransactionModel.RW_REGISTER, "read and write registers", settings);
        }
    }

    private IsolationWorkload() {}

    private static WorkloadDefinition of(TransactionModel model, String steps, YamlMap settings) {
        int maxSteps = settings.number(MAX_STEPS, 1, 4);
        if (maxSteps > MOST_STEPS) {
            throw settings.mistake(MAX_STEPS, "'" + MAX_STEPS + "' must be at most " + MOST_STEPS + ".");
        }
        int writesPerKey = settings.number(WRITES_PER_KEY, 1, 32);
        return Transactions.workload(
                        model.text(), "Transactions that " + steps + ", checked against an isolation level.")
                .clients(run -> new IsolationClients(run, model, maxSteps, writesPerKey))
                .state((history, workload) -> new IsolationState(history, model))
                .checker("satisfy their isolation level", (history, context) -> check(model, history, context))
                .vacuity(IsolationWorkload::vacuity)
                .levels(LEVELS)
                .requiredBy(claim -> claim.impliesLinearizability() || LEVELS.contains(claim.text()))
                .setting(MAX_STEPS, maxSteps)
                .setting(WRITES_PER_KEY, writesPerKey);
    }

    private static CheckResult check(TransactionModel model, History history, CheckContext context) {
        IsolationLevel level = level(context);
        History own = history.select(i -> context.mode().equals(history.mode(i)));
        Duration timeout = context.options().timeout();
        IsolationResult found = Isolation.check(own, model, List.of(level), timeout);
        CheckResult result = found.result(context.options()).withDetail(CheckContext.LEVEL, List.of(level.text()));
        if (result.validity() != Validity.VALID || found.validity(IsolationLevel.SERIALIZABLE) != Validity.INVALID) {
            return result;
        }
        IsolationResult stricter = Isolation.check(own, model, List.of(IsolationLevel.SERIALIZABLE), timeout);
        return result.withDetail(ModeResult.ALLOWED_ANOMALIES, stricter.anomalyTypes());
    }

    /** Returns the scenario's level, or else the level that the system claims, or else the strongest. */
    private static IsolationLevel level(CheckContext context) {
        String named =
                context.level() != null ? context.level() : context.claimed().text();
        return LEVELS.contains(named) ? IsolationLevel.named(named) : IsolationLevel.STRICT_SERIALIZABLE;
    }

    /**
     * Returns why the history proves nothing, or null. A transaction that reads back its own write says nothing about
     * the store.
     */
    private static @Nullable String vacuity(History history, String mode) {
        boolean committed = false;
        boolean seen = false;
        for (int i = 0; i < history.size() && !(committed && seen); i++) {
            if (history.outcome(i) != Outcome.OK
                    || !mode.equals(history.mode(i))
                    || !(history.values().get(history.result(i)) instanceof List<?> steps)) {
                continue;
            }
            Set<Object> written = new HashSet<>();
            for (Object element : steps) {
                List<?> step = (List<?>) element;
                if (!"r".equals(step.get(0))) {
                    written.add(step.get(1));
                } else if (!written.contains(step.get(1))) {
                    seen |= step.get(2) != null && !List.of().equals(step.get(2));
                }
            }
            committed |= !written.isEmpty();
        }
        if (!committed) {
            return "no " + mode + " transaction committed a write";
        }
        return seen ? null : "no " + mode + " transaction read the write of another";
    }
}
