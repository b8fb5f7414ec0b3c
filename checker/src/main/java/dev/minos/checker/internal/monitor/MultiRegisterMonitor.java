package dev.minos.checker.internal.monitor;

import dev.minos.checker.Model;
import dev.minos.checker.internal.model.MultiRegisterModel;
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
import dev.minos.checker.txn.internal.graph.Shape;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.search.Effort;
import dev.minos.checker.txn.internal.search.VersionSearch;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides a multi-register if each read has at most one possible source: the initial value, or the last write of another
 * transaction to that register. Each value can then be renamed after its writer. That gives a history of {@code rw-register}
 * with the same legal orders, which is strictly serializable exactly if this one is linearizable.
 */
final class MultiRegisterMonitor implements Monitor {
    /** The sources of a read that are not another transaction. */
    private static final int INITIAL = -1;

    private static final int NONE = -2;
    private static final int SEVERAL = -3;

    /** A sentence names the reads of at most so many transactions. */
    private static final int NAMED = 3;

    /** A step with the transaction that wrote its value. */
    private record Access(Step step, int source) {}

    private final Subject subject;
    /** The steps of each transaction, without the correct reads of its own writes. */
    private final List<List<Access>> accesses = new ArrayList<>();

    MultiRegisterMonitor(Subject subject) {
        this.subject = subject;
    }

    @Override
    public Finding decide() {
        MultiRegisterModel model = (MultiRegisterModel) subject.model().base();
        List<List<Step>> steps = new ArrayList<>();
        Map<Step, List<Integer>> writers = new HashMap<>();
        for (int op = 0; op < subject.size(); op++) {
            subject.budget().step();
            steps.add(model.tellingSteps(subject.operation(op)));
            Map<Object, Step> last = new HashMap<>();
            steps.get(op).stream().filter(step -> !step.reads()).forEach(step -> last.put(step.register(), step));
            for (Step write : last.values()) {
                writers.computeIfAbsent(write, unused -> new ArrayList<>()).add(op);
            }
        }
        int impossible = -1;
        for (int op = 0; op < subject.size(); op++) {
            accesses.add(accesses(op, steps.get(op), writers));
            for (Access access : accesses.get(op)) {
                if (access.source() == SEVERAL) {
                    return Finding.unknown("a value that was read has several possible writers");
                }
                impossible = impossible < 0 && access.source() == NONE ? op : impossible;
            }
        }
        return impossible < 0 ? serialize() : Finding.no(Phrases.NO_ORDER, impossible);
    }

    private List<Access> accesses(int op, List<Step> steps, Map<Step, List<Integer>> writers) {
        List<Access> all = new ArrayList<>();
        Map<Object, Step> own = new HashMap<>();
        for (Step step : steps) {
            Step write = new Step(false, step.register(), step.value());
            if (!step.reads()) {
                own.put(step.register(), step);
                all.add(new Access(step, op));
            } else if (!own.containsKey(step.register())) {
                int source =
                        Objects.equals(step.value(), subject.model().values().of(step.register())) ? INITIAL : NONE;
                for (int writer : writers.getOrDefault(write, List.of())) {
                    source = writer == op ? source : source == NONE ? writer : SEVERAL;
                }
                all.add(new Access(step, source));
            } else if (!write.equals(own.get(step.register()))) {
                all.add(new Access(step, NONE));
            }
        }
        return all;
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
        DependencyGraph graph = new DependencyGraph(seen);
        if (graph.hasCycle(criterion)) {
            return blame(Stream.of(Shape.ANY_WITH_RW, Shape.ANY_WITHOUT_RW)
                    .flatMap(shape -> Stream.ofNullable(new CycleSearch(graph, criterion, shape).any()))
                    .limit(1)
                    .toList());
        }
        VersionSearch search = new VersionSearch(seen, graph.view(criterion), new Effort(subject.budget()));
        List<Cycle> cycles = search.refutation();
        return cycles.isEmpty() ? Finding.yes(search.serialOrder()) : blame(cycles);
    }

    private Finding blame(List<Cycle> cycles) {
        return blame(cycles.stream().flatMap(cycle -> cycle.edges().stream()).mapToInt(Dependency::from));
    }

    /** Blames the transactions and the writers of what they read. */
    private Finding blame(IntStream ops) {
        IntStream all = ops.flatMap(op ->
                IntStream.concat(IntStream.of(op), accesses.get(op).stream().mapToInt(Access::source)));
        return Finding.no(Phrases.NO_ORDER, all.filter(op -> op >= 0).toArray());
    }

    /** Registers are numbered, and repeated writes of a transaction to one register become one write. */
    private History renamed() {
        HistoryBuilder renamed = History.builder();
        Map<Object, Integer> numbers = new HashMap<>();
        for (int event : subject.history().events) {
            subject.budget().step();
            int op = event < 0 ? ~event : event;
            Set<Object> steps = new LinkedHashSet<>();
            for (Access access : accesses.get(op)) {
                int register = numbers.computeIfAbsent(access.step().register(), unused -> numbers.size());
                steps.add(List.of(access.step().reads() ? "r" : "w", register, access.source()));
            }
            if (event < 0) {
                renamed.ok(op, List.copyOf(steps));
            } else {
                renamed.invoke(op, "txn", null, List.copyOf(steps));
            }
        }
        return renamed.build();
    }

    @Override
    public Violation violation(Subject recorded) {
        List<String> readers = new ArrayList<>();
        int culprit = -1;
        for (int op : Subject.sortedBy(subject.size(), each -> -subject.history().completed[each])) {
            List<String> reads = accesses.get(op).stream()
                    .map(Access::step)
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

    /** The model itself holds the initial values of the registers. */
    @Override
    public <S> S start(Model<S> model, Part part) {
        return model.initial();
    }

    /** A read is erased together with the transaction that wrote its value. */
    @Override
    public Part project(int[] seeds) {
        List<Operation> operations = new ArrayList<>();
        for (int op : seeds) {
            List<?> steps = accesses.get(op).stream()
                    .filter(access -> access.source() < 0 || Arrays.binarySearch(seeds, access.source()) >= 0)
                    .map(Access::step)
                    .map(step -> Arrays.asList(step.reads() ? "r" : "w", step.register(), step.value()))
                    .toList();
            operations.add(Subject.with(subject.operation(op), steps, steps));
        }
        return new Part(subject.initial(), operations);
    }
}
