package dev.minos.checker.internal.monitor;

import static dev.minos.checker.internal.monitor.ReadSources.INITIAL;
import static dev.minos.checker.internal.monitor.ReadSources.NONE;
import static dev.minos.checker.internal.monitor.ReadSources.SEVERAL;

import dev.minos.checker.internal.model.MultiRegisterModel.Step;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.checker.txn.internal.graph.Criterion;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.CycleSearch;
import dev.minos.checker.txn.internal.graph.Dependency;
import dev.minos.checker.txn.internal.graph.DependencyGraph;
import dev.minos.checker.txn.internal.graph.Kind;
import dev.minos.checker.txn.internal.graph.Shape;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.search.Effort;
import dev.minos.checker.txn.internal.search.VersionSearch;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides a multi-register if each read has at most one possible source: the initial value, or the last write of another
 * transaction to that register. Each value can then be renamed after its writer. That gives a history of {@code rw-register}
 * with the same legal orders, which is strictly serializable exactly if this one is linearizable.
 *
 * <p>Reads with several possible sources are left out. An anomaly of the rest is still a violation, but an order of it proves nothing.
 */
public final class MultiRegisterMonitor implements Monitor {
    /** A sentence names the reads of at most so many transactions. */
    private static final int NAMED = 3;

    /** For each transaction, if the search for a version order can find only a violation. */
    private static final long STEPS_IF_AMBIGUOUS = 2_000;

    private final Subject subject;
    private final ReadSources sources;

    public MultiRegisterMonitor(Subject subject) {
        this.subject = subject;
        this.sources = new ReadSources(subject);
    }

    @Override
    public Finding decide() {
        for (int op = 0; op < subject.size(); op++) {
            for (int step = sources.begin(op); step < sources.end(op); step++) {
                if (sources.source(step) == NONE) {
                    return Finding.no(Phrases.NO_ORDER, op);
                }
            }
        }
        return serialize();
    }

    /** The steps of a transaction whose sources are wanted, without the correct reads of its own writes. */
    private Stream<Step> steps(int op, IntPredicate wanted) {
        List<Step> all = ReadSources.steps(subject, op);
        return IntStream.range(sources.begin(op), sources.end(op))
                .filter(step -> !(sources.reads(step) && sources.repeats(step)) && wanted.test(sources.source(step)))
                .mapToObj(step -> all.get(step - sources.begin(op)));
    }

    private Finding serialize() {
        IsolationLevel level = IsolationLevel.STRICT_SERIALIZABLE;
        Criterion criterion = Objects.requireNonNull(Criterion.of(level));
        Observations seen = Observations.of(renamed(), TransactionModel.RW_REGISTER, key -> INITIAL, subject.budget());
        for (var found : seen.findings()) {
            if (found.refutes(level)) {
                return blame(found.anomaly().operations().stream().mapToInt(index -> subject.history().events[index]));
            }
        }
        DependencyGraph graph = new DependencyGraph(seen, clientOrder());
        if (graph.hasCycle(criterion)) {
            return blame(Stream.of(Shape.ANY_WITH_RW, Shape.ANY_WITHOUT_RW)
                    .flatMap(shape -> Stream.ofNullable(new CycleSearch(graph, criterion, shape).any()))
                    .limit(1)
                    .toList());
        }
        boolean isAmbiguous =
                IntStream.range(0, sources.begin(subject.size())).anyMatch(step -> sources.source(step) == SEVERAL);
        Effort effort =
                new Effort(isAmbiguous ? STEPS_IF_AMBIGUOUS * subject.size() : Long.MAX_VALUE, subject.budget());
        try {
            VersionSearch search = new VersionSearch(seen, graph.view(criterion), effort);
            List<Cycle> cycles = search.refutation();
            return !cycles.isEmpty() ? blame(cycles) : isAmbiguous ? ambiguous() : Finding.yes(search.serialOrder());
        } catch (Effort.Exhausted spent) {
            return ambiguous();
        }
    }

    private List<Dependency> clientOrder() {
        int[][] predecessors = subject.history().predecessors;
        List<Dependency> edges = new ArrayList<>();
        for (int op = 0; predecessors != null && op < predecessors.length; op++) {
            for (int before : predecessors[op]) {
                edges.add(new Dependency(Kind.REALTIME, before, op));
            }
        }
        return edges;
    }

    private static Finding ambiguous() {
        return Finding.unknown("a value that was read has several possible writers");
    }

    private Finding blame(List<Cycle> cycles) {
        return blame(cycles.stream().flatMap(cycle -> cycle.edges().stream()).mapToInt(Dependency::from));
    }

    /** Blames the transactions and the writers of what they read. */
    private Finding blame(IntStream ops) {
        IntStream all = ops.flatMap(op -> IntStream.concat(
                IntStream.of(op),
                IntStream.range(sources.begin(op), sources.end(op)).map(sources::source)));
        return Finding.no(Phrases.NO_ORDER, all.filter(op -> op >= 0).toArray());
    }

    /** Only the last event of a transaction has its steps. */
    private History renamed() {
        HistoryBuilder renamed = History.builder();
        for (int event : subject.history().events) {
            subject.budget().step();
            if (event < 0) {
                renamed.ok(~event, renamed(~event));
            } else {
                renamed.invoke(event, "txn", null, subject.history().required(event) ? null : renamed(event));
            }
        }
        return renamed.build();
    }

    /** Registers are numbered, and repeated writes of a transaction to one register become one write. */
    private List<?> renamed(int op) {
        List<Object> steps = new ArrayList<>(sources.end(op) - sources.begin(op));
        for (int step = sources.begin(op); step < sources.end(op); step++) {
            if (!sources.repeats(step) && sources.source(step) != SEVERAL) {
                steps.add(List.of(
                        sources.reads(step) ? "r" : "w", (long) sources.register(step), (long) sources.source(step)));
            }
        }
        return steps;
    }

    @Override
    public Violation violation(Subject recorded) {
        List<String> readers = new ArrayList<>();
        int culprit = -1;
        for (int op : Subject.sortedBy(subject.size(), each -> -subject.history().completed[each])) {
            List<String> reads = steps(op, source -> true)
                    .filter(Step::reads)
                    .map(read -> Subject.quoted(read.value()) + " from register " + Phrases.key(read.register()))
                    .distinct()
                    .toList();
            if (!reads.isEmpty()) {
                culprit = culprit < 0 ? op : culprit;
                readers.add(subject.name(op) + " read " + String.join(" and ", reads));
            }
        }
        return readers.size() > NAMED
                ? subject.unexplained(culprit)
                : subject.violation(
                        culprit, -1, "no order of these operations explains that " + String.join(", while ", readers));
    }

    @Override
    public boolean projects() {
        return true;
    }

    /** A read is erased together with the transaction that wrote its value. */
    @Override
    public Part project(int[] seeds) {
        List<Operation> operations = new ArrayList<>();
        for (int op : seeds) {
            List<?> steps = steps(
                            op,
                            source -> source == INITIAL || source == NONE || Arrays.binarySearch(seeds, source) >= 0)
                    .map(step -> Arrays.asList(step.reads() ? "r" : "w", step.register(), step.value()))
                    .toList();
            operations.add(Subject.with(subject.operation(op), steps, steps));
        }
        return new Part(subject.initial(), operations);
    }
}
