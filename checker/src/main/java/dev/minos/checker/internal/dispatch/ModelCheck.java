package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.generic.ModelCounterexample;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.QueuePrecedence;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.generic.SetPrecedence;
import dev.minos.checker.internal.invariant.CounterBounds;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.SetModel;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides the keys of a history of a model given by steps. One thread. */
public record ModelCheck<S>(History history, Partition partition, Model<S> model, ModelInput input, Engine engine)
        implements PartCheck.Decider {
    private static final String ENGINE = "search";
    private static final String MONITOR = "monitor";
    private static final long STEPS = 200_000;
    /** The search explains a shorter counter history better than the bounds do. */
    private static final int LONG_COUNTER = 64;
    /** Up to this size the search may find a minimal proof for a queue with repeated elements. */
    private static final int SHORT_QUEUE = 40;

    private static final long SHORT_QUEUE_STEPS = 20_000;
    /** Up to this size the search is quick, and its counterexample shows the source of every read. */
    private static final int FEW_TRANSACTIONS = 16;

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
        List<Operation> operations = operations(part, false, budget);
        operations.removeIf(op -> op.outcome() == Outcome.INFO && !used.contains(op.invoked()));
        Key key = new Key(part, operations, budget, new Stopwatch(System::nanoTime));
        int[][] predecessors = ties.predecessors(
                key.whole.operations.stream().mapToInt(Operation::invoked).toArray(),
                key.whole.operations.stream().mapToInt(Operation::completed).toArray());
        if (key.ofKey.initial() instanceof QueueModel.State queue) {
            predecessors = QueuePrecedence.of(key.whole, queue, predecessors, budget.withSteps(Long.MAX_VALUE));
        } else if (ConfiguredModel.of(model).base() instanceof SetModel) {
            predecessors = SetPrecedence.of(key.whole, predecessors, budget.withSteps(Long.MAX_VALUE));
        }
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
        if (engine == Engine.AUTO && ConfiguredModel.of(model).base() instanceof MultiRegisterModel) {
            return multiRegister(part, budget, effort, clock);
        }
        boolean compact = engine == Engine.AUTO && ConfiguredModel.of(model).base() instanceof AppendModel;
        Key key = new Key(part, operations(part, compact, budget), budget, clock);
        KeyResult monitored = engine == Engine.SEARCH ? null : key.monitor(effort);
        if (monitored != null) {
            return engine == Engine.ALL ? key.compared(monitored) : monitored;
        }
        KeyResult counted = engine == Engine.AUTO ? key.counter(effort) : null;
        if (counted != null) {
            return counted;
        }
        return (compact ? new Key(part, operations(part, false, budget), budget, clock) : key).search(effort);
    }

    /** Decoded transactions take many times the memory of the history, so only the search keeps them. */
    private KeyResult multiRegister(int part, SearchBudget budget, Effort effort, Stopwatch clock) {
        int[] rows = IntStream.range(0, partition.operations(part))
                .map(j -> partition.operation(part, j))
                .filter(op -> history.outcome(op) != Outcome.FAIL)
                .toArray();
        ModelHistory encoded = ModelHistory.encoded(history, rows);
        KeyResult result = rows.length <= FEW_TRANSACTIONS
                ? new Key(part, operations(part, false, budget), budget, clock).briefSearch()
                : null;
        if (result == null) {
            result = new Key(part, encoded.operations, encoded, budget, clock).monitor(effort);
        }
        return result != null ? result : new Key(part, operations(part, false, budget), budget, clock).search(effort);
    }

    /** With {@code compact}, results are {@link StoredText}. */
    private List<Operation> operations(int part, boolean compact, SearchBudget budget) {
        List<Operation> operations = new ArrayList<>(partition.operations(part));
        Object key = PartCheck.key(history, partition, part);
        for (int j = 0; j < partition.operations(part); j++) {
            int op = partition.operation(part, j);
            budget.step();
            operations.add(compact ? StoredText.compact(history, op, key) : input.get(op));
        }
        return operations;
    }

    private ModelHistory telling(int part, List<Operation> recorded) {
        return ModelHistory.of(
                model,
                model.initialOf(PartCheck.key(history, partition, part)) instanceof QueueModel.State queue
                        ? Drains.split(recorded, queue.elements().size())
                        : recorded);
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
            this(part, recorded, telling(part, recorded), budget, clock);
        }

        Key(int part, List<Operation> recorded, ModelHistory whole, SearchBudget budget, Stopwatch clock) {
            this.part = part;
            this.ofKey = new ResumedModel<>(model, model.initialOf(PartCheck.key(history, partition, part)));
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
            if (!monitors.explainsByProof() && whole.size() <= SHORT_QUEUE) {
                ModelCounterexample<S> smallest = minimized(new int[0], minimizing.withSteps(SHORT_QUEUE_STEPS));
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

        /** Decides a long counter history by its bounds, then by the search; returns null for any other history. */
        @Nullable
        KeyResult counter(Effort effort) {
            if (whole.size() <= LONG_COUNTER || !(ConfiguredModel.of(model).base() instanceof CounterModel)) {
                return null;
            }
            KeyResult bounded = new InvariantCheck(history, partition, ConfiguredModel.of(model), new CounterBounds())
                    .decide(part, budget, Effort.ALL);
            try {
                return bounded.decision() == Decision.LINEARIZABLE ? search(effort) : bounded;
            } catch (SearchBudget.Exceeded spent) {
                String reason = spent.reason() + ", although the weaker model counter-bounds holds";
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
            ModelHistory shown = ofKey.initial() instanceof QueueModel.State queue
                    ? ModelHistory.of(
                            model,
                            Drains.splitForMinimizing(recorded, queue.elements().size()))
                    : whole;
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
        return configured.base() instanceof MultiRegisterModel
                || configured.values().of(PartCheck.key(history, partition, part)) != null;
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
