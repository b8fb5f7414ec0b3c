package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.Anomaly;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.internal.graph.Criterion;
import dev.minos.checker.txn.internal.graph.Criterion.Cycles;
import dev.minos.checker.txn.internal.graph.Criterion.Time;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.CycleSearch;
import dev.minos.checker.txn.internal.graph.DependencyGraph;
import dev.minos.checker.txn.internal.graph.Kind;
import dev.minos.checker.txn.internal.graph.Shape;
import dev.minos.checker.txn.internal.observe.Finding;
import dev.minos.checker.txn.internal.observe.Observations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses and names the anomalies to report: those that the requested levels forbid, and one at least for each refuted. */
final class Counterexamples {
    private static final List<Shape> NAMED =
            List.of(Shape.G0, Shape.G1C, Shape.G_SINGLE, Shape.G_NONADJACENT, Shape.G2);

    private final Observations seen;
    private final DependencyGraph graph;
    private final List<IsolationLevel> requested;
    private final Sentences sentences;
    private final List<Finding> listed = new ArrayList<>();

    /** What the searches found, by the level that each refuted. */
    private final Map<IsolationLevel, Finding> searched = new EnumMap<>(IsolationLevel.class);

    Counterexamples(Observations seen, DependencyGraph graph, List<IsolationLevel> requested) {
        this.seen = seen;
        this.graph = graph;
        this.requested = requested;
        sentences = new Sentences(seen);
    }

    /** Keeps one of the cycles with which a search refuted a criterion. */
    void refutedBySearch(Criterion criterion, List<Cycle> cycles) {
        Cycle best = cycles.stream()
                .min(Comparator.comparing((Cycle cycle) -> cycle.shape().cycles() != criterion.cycles())
                        .thenComparing(Cycle::length))
                .orElseThrow();
        searched.put(criterion.level(), inferred(criterion, best));
    }

    /** Keeps the cycle that refutes read atomic or causal consistency. */
    void refutedByVisibility(IsolationLevel level, Cycle cycle) {
        Anomaly anomaly = level == IsolationLevel.READ_ATOMIC
                ? sentences.anomaly(
                        "fractured-read", cycle, "are not atomic: one saw only a part of the other's writes")
                : sentences.anomaly(
                        "causality-violation", cycle, "violate causality: a read misses a write in its past");
        searched.put(level, new Finding(anomaly, List.of(level)));
    }

    /** Call once, after all searches. */
    List<Finding> list() {
        seen.findings().stream()
                .filter(finding -> requested.stream().anyMatch(finding::refutes))
                .forEach(listed::add);
        for (Time time : Time.values()) {
            for (Shape shape : NAMED) {
                listShortest(shape, time);
            }
            for (Cycles cycles : Cycles.values()) {
                listAnyIfMissing(new Criterion(cycles, time));
            }
        }
        for (IsolationLevel level : requested) {
            for (Finding finding : searched.values()) {
                if (finding.refutes(level) && listed.stream().noneMatch(other -> other.refutes(level))) {
                    listed.add(finding);
                }
            }
        }
        return List.copyOf(listed);
    }

    private void listShortest(Shape shape, Time time) {
        Criterion criterion = new Criterion(shape.cycles(), time);
        if (isForbidden(refutedBy(shape, time)) && !isListed(shape.text()) && graph.hasCycle(criterion)) {
            Cycle cycle = new CycleSearch(graph, criterion, shape).shortest();
            if (cycle != null && !isListed(shape.text() + cycle.time().suffix())) {
                listed.add(named(cycle, cycle.time()));
            }
        }
    }

    private void listAnyIfMissing(Criterion criterion) {
        if (!isForbidden(List.of(criterion.level())) || isShown(criterion)) {
            return;
        }
        Finding finding = graph.hasCycle(criterion) ? any(criterion) : searched.get(criterion.level());
        if (finding != null) {
            listed.add(finding);
        }
    }

    /** An anomaly of process order does not stand in for that of real time, which is the name that Elle's users expect. */
    private boolean isShown(Criterion criterion) {
        return listed.stream()
                .filter(finding -> criterion.time() != Time.REALTIME
                        || !finding.anomaly().name().endsWith(Time.PROCESS.suffix()))
                .anyMatch(finding -> finding.refutes(criterion.level()));
    }

    private Finding any(Criterion criterion) {
        Cycle cycle = null;
        if (criterion.hasAntiDependencies()) {
            cycle = anyOf(criterion, criterion.cycles() == Cycles.ALL ? Shape.ANY_WITH_RW : Shape.ANY_NONADJACENT);
        }
        cycle = cycle != null ? cycle : anyOf(criterion, Shape.ANY_WITHOUT_RW);
        if (cycle == null) {
            throw new IllegalStateException("the graph for " + criterion + " is cyclic, but no cycle was found");
        }
        boolean observed = seen.areLists() || cycle.has(Kind.RW) || !cycle.has(Kind.WW);
        return observed ? named(cycle, cycle.time()) : inferred(criterion, cycle);
    }

    private @Nullable Cycle anyOf(Criterion criterion, Shape shape) {
        return new CycleSearch(graph, criterion, shape).any();
    }

    /** A cycle with inferred edges refutes only the level that they were inferred for, so its name must not claim more. */
    private Finding inferred(Criterion criterion, Cycle cycle) {
        Anomaly anomaly = cycle.shape().cycles() == criterion.cycles()
                ? named(cycle, criterion.time()).anomaly()
                : sentences.anomaly(
                        "no-version-order",
                        cycle,
                        "form a cycle in the only order of writes that "
                                + criterion.level().text() + " leaves");
        boolean alsoRepeatableRead = criterion.level() == IsolationLevel.SNAPSHOT_ISOLATION;
        return new Finding(
                anomaly,
                alsoRepeatableRead
                        ? List.of(criterion.level(), IsolationLevel.REPEATABLE_READ)
                        : List.of(criterion.level()));
    }

    private Finding named(Cycle cycle, Time time) {
        Shape shape = cycle.shape();
        String kind = switch (shape) {
            case G0 -> "of overwrites (ww)";
            case G1C -> "of information flow (wr, ww)";
            case G_SINGLE -> "with one anti-dependency (rw)";
            case G_NONADJACENT -> "with several anti-dependencies (rw), no two in a row";
            default -> "with two anti-dependencies (rw) in a row";
        };
        String order = time == Time.NONE ? "" : time == Time.PROCESS ? ", given process order" : ", given real time";
        return new Finding(
                sentences.anomaly(shape.text() + time.suffix(), cycle, "form a cycle " + kind + order),
                refutedBy(shape, time));
    }

    private static List<IsolationLevel> refutedBy(Shape shape, Time time) {
        IsolationLevel level = new Criterion(shape.cycles(), time).level();
        if (level != IsolationLevel.SNAPSHOT_ISOLATION) {
            return List.of(level);
        }
        return List.of(
                shape == Shape.G_SINGLE ? IsolationLevel.CONSISTENT_VIEW : level, IsolationLevel.REPEATABLE_READ);
    }

    private boolean isForbidden(List<IsolationLevel> refuted) {
        return requested.stream().anyMatch(level -> refuted.stream().anyMatch(level::implies));
    }

    private boolean isListed(String name) {
        return listed.stream().anyMatch(finding -> finding.anomaly().name().equals(name));
    }
}
