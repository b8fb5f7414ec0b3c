package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.Engines;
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
import dev.minos.checker.internal.order.BlockOrder;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides the keys of a history of a model given by steps. One thread. */
public record ModelCheck<S>(History history, Partition partition, Model<S> model, ModelInput input, Engine engine)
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
        return PartCheck.run(
                history,
                partition,
                run,
                () -> new ModelCheck<>(
                        history, partition, model, input, run.options().engine()));
    }

    private static Partition partition(Model<?> model, History history) {
        return ConfiguredModel.of(model).isBuiltIn() || model.perKey() ? history.byKey() : history.asOneObject();
    }

    /**
     * Whether each key has a linearization that also keeps the order of every client among its equal times.
     *
     * @param passed the results without that order. Only the indeterminate operations that they use are tried.
     * @param effort how long to search
     */
    public static boolean keepsClientOrder(
            History history, CheckOptions options, List<KeyResult> passed, Effort effort) {
        Model<?> model = options.model();
        Partition partition = partition(model, history);
        ModelCheck<?> check =
                new ModelCheck<>(history, partition, model, new ModelInput(model, history), Engine.SEARCH);
        PartCheck.Decider decider = (part, budget, round) ->
                check.withClientOrder(part, passed.get(part), budget, effort == Effort.LITTLE ? effort : round);
        return PartCheck.run(history, partition, new CheckRun(options, System.nanoTime(), keys -> {}), () -> decider)
                .stream()
                .allMatch(key -> key.decision() == Decision.LINEARIZABLE);
    }

    private KeyResult withClientOrder(int part, KeyResult passed, SearchBudget budget, Effort effort) {
        EqualTimes ties = Objects.requireNonNull(history.equalTimes());
        List<Integer> witness = passed.witness().operations();
        if (Models.register(model) && BlockOrder.exists(history, ties, witness)) {
            return passed;
        }
        Set<Integer> used = witness.stream().map(history::invoked).collect(Collectors.toSet());
        List<Operation> operations = operations(part, budget);
        operations.removeIf(op -> op.outcome() == Outcome.INFO && !used.contains(op.invoked()));
        Key key = new Key(part, operations, budget, new Stopwatch(System::nanoTime));
        int[][] predecessors = ties.predecessors(
                key.whole.operations.stream().mapToInt(Operation::invoked).toArray(),
                key.whole.operations.stream().mapToInt(Operation::completed).toArray());
        predecessors =
                engines().precedence(key.whole, key.ofKey.initial(), predecessors, budget.withSteps(Long.MAX_VALUE));
        return ModelSearch.finds(key.ofKey, key.whole, predecessors, key.searchBudget(effort))
                ? passed
                : key.result(ENGINE, Decision.VIOLATED, Finding.no(""), null);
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
        return ConfiguredModel.of(model).engines();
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

        /** Null if the model has no monitor, or its monitor does not decide this key. */
        @Nullable
        KeyResult monitor(Effort effort) {
            Monitors monitors = Monitors.of(
                    model,
                    ofKey.initial(),
                    whole,
                    budget.withSteps(Long.MAX_VALUE),
                    (register, own) -> new KeyDecider(register, own)
                            .decide(Engine.AUTO, effort)
                            .finding());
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

        KeyResult search(Effort effort) {
            Finding finding = ModelSearch.decide(ofKey, whole, searchBudget(effort));
            if (finding.is(Answer.YES)) {
                return linearizable(ENGINE, finding, new ModelProof<>(ofKey, whole, budget).holds(finding.order()));
            }
            return violated(ENGINE, finding, explained(minimized(finding.blame(), startMinimizing())));
        }

        private ModelCounterexample<S> minimized(int[] blame, SearchBudget minimizing) {
            ModelHistory shown = ModelHistory.of(model, engines().prepareForMinimizing(recorded, ofKey.initial()));
            return ModelCounterexample.of(ofKey, shown, shown.size() == whole.size() ? blame : new int[0], minimizing);
        }

        /** Null if brute force finds a linearization of it. */
        private @Nullable Counterexample explained(ModelCounterexample<S> smallest) {
            boolean contradicted = smallest.contradicted(budget.withCutoff(null).withSteps(STEPS));
            return contradicted ? null : smallest.explained(recorded, namesInitial(part));
        }

        /** A budget of its own, so that the memory of the search is free again for the counterexample. */
        private SearchBudget searchBudget(Effort effort) {
            return budget.withSteps(effort == Effort.ALL ? Long.MAX_VALUE : STEPS + 20L * whole.size());
        }

        /** The monitor's result, unless a short search contradicts it. */
        KeyResult compared(KeyResult monitored) {
            try {
                Finding searched = ModelSearch.decide(ofKey, whole, searchBudget(Effort.LITTLE));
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
        return engines().hasInnerKeys() || configured.values().of(PartCheck.key(history, partition, part)) != null;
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
