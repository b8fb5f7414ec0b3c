package dev.minos.checker.internal.dispatch;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Limit;
import dev.minos.checker.Model;
import dev.minos.checker.internal.Engines;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.generic.ModelCounterexample;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.monitor.Monitors;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.Event;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the keys of a history of a model given by steps. One thread.
 *
 * @param ties the order of the clients among equal times, which the search keeps; null if it need not
 */
public record ModelCheck<S>(
        History history,
        Partition partition,
        Model<S> model,
        ModelInput input,
        Engine engine,
        @Nullable EqualTimes ties)
        implements PartCheck.Decider {
    private static final String ENGINE = "search";
    private static final String MONITOR = "monitor";
    private static final long STEPS = 200_000;
    /** The search explains a shorter history better than the bounds of its model do. */
    private static final int LONG = 64;
    /** Up to this size the search may find a minimal proof where a monitor has none. */
    private static final int SHORT = 40;

    private static final long SHORT_STEPS = 20_000;

    public static <S> List<KeyResult> check(Model<S> model, History history, CheckRun run) {
        refuseUnnumberedClients(history);
        boolean isOwn = !ConfiguredModel.of(model).isBuiltIn();
        Partition partition = partition(model, history);
        ModelInput input = new ModelInput(model, history);
        Admission.refuseUnknown(model, history, input, partition, run.deadlineNanos());
        if (isOwn && model.perKey()) {
            Admission.refuseKeyless(model, history);
        }
        if (!model.perKey() && partition.size() > 1) {
            throw new IllegalArgumentException(
                    "the model " + model.name() + " is one object, but the operations of this history have "
                            + partition.size() + " different keys");
        }
        EqualTimes ties = run.options().ignoredDoubts().contains(Doubt.Kind.EQUAL_TIMES) ? null : history.equalTimes();
        return PartCheck.run(
                history,
                partition,
                run,
                () -> new ModelCheck<>(
                        history, partition, model, input, run.options().engine(), ties));
    }

    static Partition partition(Model<?> model, History history) {
        return ConfiguredModel.of(model).isBuiltIn() || model.perKey() ? history.byKey() : history.asOneObject();
    }

    /**
     * Decides a key that is linearizable without the order of the clients again with it.
     *
     * @param isUsed accepts the invocations of the indeterminate operations that the first linearization has
     */
    KeyResult keepingClientOrder(int part, IntPredicate isUsed, SearchBudget budget, Effort effort) {
        Stopwatch clock = new Stopwatch(System::nanoTime);
        List<Operation> all = operations(part, budget);
        List<Operation> likely = all.stream()
                .filter(op -> op.outcome() != Outcome.INFO || isUsed.test(op.invoked()))
                .toList();
        Key whole = new Key(part, all, budget, clock);
        Key smaller = likely.size() == all.size() ? null : new Key(part, likely, budget, clock);
        // Unused indeterminate operations mostly multiply the search, but one may be needed. So the two keys take
        // turns.
        for (long steps = whole.steps(Effort.LITTLE); smaller != null; steps *= 4) {
            try {
                KeyResult found = smaller.linearization(steps);
                if (found != null) {
                    return found;
                }
                smaller = null;
            } catch (SearchBudget.Exceeded spent) {
                budget.look();
                smaller = spent.finding().limit() == Limit.STEPS ? smaller : null;
            }
            try {
                return whole.withClientOrder(steps);
            } catch (SearchBudget.Exceeded spent) {
                if (effort == Effort.LITTLE || spent.finding().limit() != Limit.STEPS) {
                    throw spent;
                }
            }
        }
        return whole.withClientOrder(whole.steps(effort));
    }

    static void refuseUnnumberedClients(History history) {
        Set<String> called = new HashSet<>();
        for (int op = 0; op < history.size() && !history.events().isEmpty(); op++) {
            called.add(history.f(op));
        }
        for (Event event : history.events()) {
            // Left out as one of the nemesis, it would be missing from what the object went through.
            if (called.contains(event.f()) && List.of("invoke", "ok").contains(event.type())) {
                throw new IllegalArgumentException("a \"" + event.f() + "\" by the process \"" + event.process()
                        + "\" (index " + event.index() + "); a client's process must be a number");
            }
        }
    }

    @Override
    public KeyResult decide(int part, SearchBudget budget, Effort effort) {
        Stopwatch clock = new Stopwatch(System::nanoTime);
        ModelHistory compact = engine == Engine.AUTO ? engines().compact(model, history, rows(part)) : null;
        Supplier<Key> decoded = () -> new Key(part, operations(part, budget), budget, clock);
        Key key = compact == null ? decoded.get() : new Key(part, compact.operations, compact, budget, clock);
        KeyResult result = null;
        if (engine == Engine.AUTO && key.whole.size() <= engines().searchesFirstUpTo()) {
            result = decoded.get().briefSearch();
        }
        if (result == null && engine != Engine.SEARCH) {
            result = key.monitor(effort);
        }
        if (result != null) {
            return engine == Engine.ALL ? key.compared(result) : result;
        }
        key = compact == null ? key : decoded.get();
        InvariantModel<?> bounds =
                engine == Engine.AUTO && key.whole.size() > LONG ? engines().bounds() : null;
        return bounds == null ? key.search(effort) : key.searchWithin(bounds, effort);
    }

    private Engines engines() {
        return ModelEngines.of(model);
    }

    private int[] rows(int part) {
        int[] rows = new int[partition.operations(part)];
        Arrays.setAll(rows, j -> partition.operation(part, j));
        return rows;
    }

    private List<Operation> operations(int part, SearchBudget budget) {
        List<Operation> operations = new ArrayList<>(partition.operations(part));
        for (int op : rows(part)) {
            budget.step();
            operations.add(input.get(op));
        }
        return operations;
    }

    private S initial(int part) {
        return model.initialOf(PartCheck.key(history, partition, part));
    }

    /** The check of one key. */
    private final class Key {
        private final int part;
        private final Model<S> ofKey;
        private final List<Operation> recorded;
        private final ModelHistory whole;
        private final SearchBudget budget;
        private final Stopwatch clock;
        private @Nullable ModelHistory ordered;

        Key(int part, List<Operation> recorded, SearchBudget budget, Stopwatch clock) {
            this(part, recorded, ModelHistory.of(model, engines().prepare(recorded, initial(part))), budget, clock);
        }

        Key(int part, List<Operation> recorded, ModelHistory whole, SearchBudget budget, Stopwatch clock) {
            this.part = part;
            this.ofKey = new ResumedModel<>(model, initial(part));
            this.recorded = recorded;
            this.whole = whole;
            this.budget = budget;
            this.clock = clock;
        }

        /** The operations with the order of the clients, if that is to be kept. */
        private ModelHistory ordered() {
            if (ordered == null) {
                ordered = ties == null ? whole : whole.keeping(ties);
            }
            return ordered;
        }

        private @Nullable Monitors monitors(ModelHistory operations, long steps, Effort effort) {
            return Monitors.of(
                    model,
                    ofKey.initial(),
                    operations,
                    budget.withSteps(steps),
                    (register, own) -> new KeyDecider(register, own)
                            .decide(Engine.AUTO, effort)
                            .finding());
        }

        /** The pass that the monitor finds with the order of the clients; null if it finds none, or cannot keep that order. */
        private @Nullable KeyResult monitorWithClientOrder(long steps) {
            Monitors monitors = engines().monitorsClientOrder() ? monitors(ordered(), steps, Effort.ALL) : null;
            Finding finding = monitors == null ? Finding.unknown("") : monitors.decide();
            return monitors != null && finding.is(Answer.YES) && monitors.holds(finding.order())
                    ? result(MONITOR, Decision.LINEARIZABLE, finding, null)
                    : null;
        }

        KeyResult withClientOrder(long steps) {
            KeyResult monitored = monitorWithClientOrder(steps);
            return monitored != null ? monitored : searchWithClientOrder(steps);
        }

        /** Null if there is none. */
        @Nullable
        KeyResult linearization(long steps) {
            KeyResult monitored = monitorWithClientOrder(steps);
            if (monitored != null) {
                return monitored;
            }
            Finding finding = ModelSearch.decide(ofKey, ordered(), budget.withSteps(steps));
            return finding.is(Answer.YES) ? searched(ordered(), finding) : null;
        }

        /** Null if the model has no monitor, or its monitor does not decide this key. */
        @Nullable
        KeyResult monitor(Effort effort) {
            Monitors monitors = monitors(whole, Long.MAX_VALUE, effort);
            Finding finding = monitors == null ? Finding.unknown("") : monitors.decide();
            if (monitors == null || finding.is(Answer.UNKNOWN)) {
                return null;
            }
            if (finding.is(Answer.YES)) {
                return linearizable(MONITOR, finding, monitors.holds(finding.order()));
            }
            SearchBudget minimizing = startMinimizing();
            if (!monitors.explainsByProof() && whole.size() <= SHORT) {
                ModelCounterexample<S> smallest = minimized(new int[0], minimizing.withSteps(SHORT_STEPS));
                if (smallest.minimal().complete()) {
                    return violated(ENGINE, finding, explained(smallest));
                }
            }
            return violated(MONITOR, finding, monitors.explain(finding, this::recordedAt, minimizing));
        }

        /** Null if a little effort does not decide the key. */
        @Nullable
        KeyResult briefSearch() {
            try {
                return search(Effort.LITTLE);
            } catch (SearchBudget.Exceeded spent) {
                return null;
            }
        }

        /** The recorded operation that was invoked at this position of the history. */
        private Operation recordedAt(int invoked) {
            int low = 0;
            int high = partition.operations(part) - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (history.invoked(partition.operation(part, middle)) < invoked) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return history.operation(partition.operation(part, low));
        }

        /** Searches only if the weaker model holds. */
        KeyResult searchWithin(InvariantModel<?> bounds, Effort effort) {
            KeyResult bounded = new InvariantCheck(history, partition, ConfiguredModel.of(model), bounds.invariant())
                    .decide(part, budget, Effort.ALL);
            try {
                return bounded.decision() == Decision.LINEARIZABLE ? search(effort) : bounded;
            } catch (SearchBudget.Exceeded spent) {
                String reason = spent.reason() + ", although the weaker model " + bounds.name() + " holds";
                int[] none = {};
                return result(
                        ENGINE,
                        Decision.UNKNOWN,
                        new Finding(
                                Answer.UNKNOWN,
                                none,
                                none,
                                reason,
                                spent.finding().limit()),
                        null);
            }
        }

        /** The order of the clients mostly narrows the search. Where it does not, {@link ClientOrderCheck} sees to it later. */
        KeyResult search(Effort effort) {
            if (ordered().predecessors != null) {
                try {
                    return searchWithClientOrder(steps(Effort.LITTLE));
                } catch (SearchBudget.Exceeded spent) {
                    budget.look();
                }
            }
            return searched(whole, ModelSearch.decide(ofKey, whole, budget.withSteps(steps(effort))));
        }

        private KeyResult searchWithClientOrder(long steps) {
            return searched(ordered(), ModelSearch.decide(ofKey, ordered(), budget.withSteps(steps)));
        }

        private KeyResult searched(ModelHistory operations, Finding finding) {
            if (finding.is(Answer.YES)) {
                return linearizable(
                        ENGINE, finding, new ModelProof<>(ofKey, operations, budget).holds(finding.order()));
            }
            return violated(ENGINE, finding, explained(minimized(finding.blame(), startMinimizing())));
        }

        private ModelCounterexample<S> minimized(int[] blame, SearchBudget minimizing) {
            ModelHistory shown = ModelHistory.of(model, engines().prepareForMinimizing(recorded, ofKey.initial()));
            return ModelCounterexample.of(
                    ofKey,
                    ties == null ? shown : shown.keeping(ties),
                    shown.size() == whole.size() ? blame : new int[0],
                    minimizing);
        }

        /** Null if brute force finds a linearization of it. */
        private @Nullable Counterexample explained(ModelCounterexample<S> smallest) {
            boolean contradicted = smallest.contradicted(budget.withCutoff(null).withSteps(STEPS));
            return contradicted ? null : smallest.explained(recorded, namesInitial(part));
        }

        /** A search gets a budget of its own, so that its memory is free again for the counterexample. */
        long steps(Effort effort) {
            return effort == Effort.ALL ? Long.MAX_VALUE : STEPS + 20L * whole.size();
        }

        /** The monitor's result, unless a short search contradicts it. */
        KeyResult compared(KeyResult monitored) {
            try {
                Finding searched = ModelSearch.decide(ofKey, whole, budget.withSteps(steps(Effort.LITTLE)));
                String both = MONITOR + "+" + ENGINE;
                if (monitored.decision() == (searched.is(Answer.YES) ? Decision.VIOLATED : Decision.LINEARIZABLE)) {
                    return bug(both, "the engines disagree (" + both + ")");
                }
                return new KeyResult(
                        monitored.key(),
                        monitored.decision(),
                        monitored.operations(),
                        both,
                        clock.read().nanos(),
                        monitored.explainNanos(),
                        monitored.reason(),
                        monitored.witness(),
                        monitored.counterexample());
            } catch (SearchBudget.Exceeded spent) {
                return monitored;
            }
        }

        private SearchBudget startMinimizing() {
            clock.decided();
            return budget.violationFound(clock.read().nanos());
        }

        private KeyResult linearizable(String by, Finding finding, boolean holds) {
            return holds
                    ? result(by, Decision.LINEARIZABLE, finding, null)
                    : bug(by, "the linearization found by the engine " + by + " is not valid");
        }

        /** {@code counterexample} is null if brute force found a linearization of it. */
        private KeyResult violated(String by, Finding finding, @Nullable Counterexample counterexample) {
            return counterexample != null
                    ? result(by, Decision.VIOLATED, finding, counterexample)
                    : bug(by, "the counterexample of the engine " + by + " is linearizable");
        }

        private KeyResult bug(String by, String what) {
            return result(
                    by,
                    Decision.UNKNOWN,
                    Finding.unknown("the checker is wrong: " + what + "; please report this history"),
                    null);
        }

        private KeyResult result(
                String by, Decision decision, Finding finding, @Nullable Counterexample counterexample) {
            Stopwatch.Times took = clock.read();
            return new KeyResult(
                    PartCheck.key(history, partition, part),
                    decision,
                    whole.size(),
                    by,
                    took.nanos(),
                    took.explainNanos(),
                    finding.reason(),
                    witness(part, whole, finding.order()),
                    counterexample,
                    finding.limit());
        }
    }

    /** True if an explanation should name the initial state: the key was given one, or it consists of registers. */
    private boolean namesInitial(int part) {
        ConfiguredModel<S> configured = ConfiguredModel.of(model);
        return configured.hasInnerKeys() || configured.values().of(PartCheck.key(history, partition, part)) != null;
    }

    /** The order as operation numbers of the history. A drain appears once for each uninterrupted run of its steps. */
    private KeyResult.Witness witness(int part, ModelHistory whole, int[] order) {
        // Only numbers are kept, so that the decoded operations of a key do not outlive its check.
        int[] invocations = new int[order.length];
        Arrays.setAll(invocations, i -> whole.invoked[order[i]]);
        return () -> witness(part, invocations);
    }

    private List<Integer> witness(int part, int[] invocations) {
        Map<Integer, Integer> byInvocation = new HashMap<>();
        for (int j = 0; j < partition.operations(part); j++) {
            int op = partition.operation(part, j);
            byInvocation.put(history.invoked(op), op);
        }
        List<Integer> witness = new ArrayList<>();
        for (int invocation : invocations) {
            Integer recorded = Objects.requireNonNull(byInvocation.get(invocation));
            if (witness.isEmpty() || !witness.get(witness.size() - 1).equals(recorded)) {
                witness.add(recorded);
            }
        }
        return witness;
    }
}
