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
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.RefutingAnomaly;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses and names the anomalies to report: those that the requested levels forbid, and one at least for each refuted. */
final class Counterexamples {
    private static final List<Shape> NAMED =
            List.of(Shape.G0, Shape.G1C, Shape.G_SINGLE, Shape.G_NONADJACENT, Shape.G2);

    /** Its anomaly is made only if it is reported. */
    private record Refutation(List<IsolationLevel> refuted, Supplier<Anomaly> anomaly) {
        RefutingAnomaly finding() {
            return new RefutingAnomaly(anomaly.get(), refuted);
        }
    }

    private final Observations seen;
    private final DependencyGraph graph;
    private final List<IsolationLevel> requested;
    private final List<RefutingAnomaly> listed = new ArrayList<>();

    /** What the searches found, by the level that each refuted. */
    private final Map<IsolationLevel, Refutation> searched = new EnumMap<>(IsolationLevel.class);

    Counterexamples(Observations seen, DependencyGraph graph, List<IsolationLevel> requested) {
        this.seen = seen;
        this.graph = graph;
        this.requested = requested;
    }

    /** Keeps one of the cycles with which a search refuted a criterion. */
    void refutedBySearch(Criterion criterion, List<Cycle> cycles) {
        Comparator<Cycle> preferred = Comparator.comparing(
                        (Cycle cycle) -> cycle.shape().cycles() != criterion.cycles())
                .thenComparing(Cycle::length);
        Cycle best = Collections.min(cycles, preferred);
        searched.put(
                criterion.level(),
                new Refutation(
                        refutedByInference(criterion),
                        () -> inferred(criterion, CycleProof.of(seen, criterion.level(), best, preferred))));
    }

    /** Keeps the cycle that refutes read atomic or causal consistency. */
    void refutedByVisibility(IsolationLevel level, Cycle cycle) {
        Comparator<Cycle> preferred =
                Comparator.comparing((Cycle each) -> !each.has(Kind.RW)).thenComparing(Cycle::length);
        searched.put(
                level,
                new Refutation(List.of(level), () -> invisible(level, CycleProof.of(seen, level, cycle, preferred))));
    }

    private Anomaly invisible(IsolationLevel level, CycleProof proof) {
        if (level == IsolationLevel.READ_ATOMIC) {
            return worded("fractured-read", proof, "are not atomic: one saw only a part of the other's writes");
        }
        Time time = level.implies(IsolationLevel.STRONG_SESSION_READ_COMMITTED) ? Time.PROCESS : Time.NONE;
        return worded(
                "causality-violation" + time.suffix(),
                proof,
                "violate causality: a read misses a write in its past" + given(time));
    }

    private Anomaly worded(String name, CycleProof proof, String predicate) {
        return new Sentences(proof.part(), seen.history()).anomaly(name, proof.links(), predicate);
    }

    /** Call once, after all searches. */
    List<RefutingAnomaly> list() {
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
            for (Refutation refutation : searched.values()) {
                if (refutation.refuted().stream().anyMatch(level::implies)
                        && listed.stream().noneMatch(other -> other.refutes(level))) {
                    listed.add(refutation.finding());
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
                listed.add(finding(cycle));
            }
        }
    }

    private void listAnyIfMissing(Criterion criterion) {
        if (!isForbidden(List.of(criterion.level())) || isShown(criterion)) {
            return;
        }
        Refutation refutation = searched.get(criterion.level());
        if (graph.hasCycle(criterion)) {
            listed.add(any(criterion));
        } else if (refutation != null) {
            listed.add(refutation.finding());
        }
    }

    /** An anomaly of process order does not stand in for that of real time, which is the name that Elle's users expect. */
    private boolean isShown(Criterion criterion) {
        return listed.stream()
                .filter(finding -> timeOf(criterion) != Time.REALTIME
                        || !finding.anomaly().name().endsWith(Time.PROCESS.suffix()))
                .anyMatch(finding -> finding.refutes(criterion.level()));
    }

    /** Process order stands in for real time in a history that has none. */
    private Time timeOf(Criterion criterion) {
        return criterion.time() == Time.REALTIME && !seen.history().hasRealTime() ? Time.PROCESS : criterion.time();
    }

    private RefutingAnomaly any(Criterion criterion) {
        Cycle cycle = null;
        if (criterion.hasAntiDependencies()) {
            cycle = anyOf(criterion, criterion.cycles() == Cycles.ALL ? Shape.ANY_WITH_RW : Shape.ANY_NONADJACENT);
        }
        cycle = cycle != null ? cycle : anyOf(criterion, Shape.ANY_WITHOUT_RW);
        if (cycle == null) {
            throw new IllegalStateException("the graph for " + criterion + " is cyclic, but no cycle was found");
        }
        return seen.areLists() || cycle.has(Kind.RW) || !cycle.has(Kind.WW)
                ? finding(cycle)
                : new RefutingAnomaly(inferred(criterion, CycleProof.of(seen, cycle)), refutedByInference(criterion));
    }

    private @Nullable Cycle anyOf(Criterion criterion, Shape shape) {
        return new CycleSearch(graph, criterion, shape).any();
    }

    /** A cycle with inferred edges refutes only the level that they were inferred for, so its name must not claim more. */
    private Anomaly inferred(Criterion criterion, CycleProof proof) {
        return proof.shape().cycles() == criterion.cycles()
                ? named(proof, timeOf(criterion))
                : worded(
                        "no-version-order",
                        proof,
                        "form a cycle in the only order of writes that "
                                + criterion.level().text() + " leaves");
    }

    private static List<IsolationLevel> refutedByInference(Criterion criterion) {
        return criterion.level() == IsolationLevel.SNAPSHOT_ISOLATION
                ? List.of(criterion.level(), IsolationLevel.REPEATABLE_READ)
                : List.of(criterion.level());
    }

    private RefutingAnomaly finding(Cycle cycle) {
        return new RefutingAnomaly(
                named(CycleProof.of(seen, cycle), cycle.time()), refutedBy(cycle.shape(), cycle.time()));
    }

    private Anomaly named(CycleProof proof, Time time) {
        Shape shape = proof.shape();
        String kind = switch (shape) {
            case G0 -> "of overwrites (ww)";
            case G1C -> "of information flow (wr, ww)";
            case G_SINGLE -> "with one anti-dependency (rw)";
            case G_NONADJACENT -> "with several anti-dependencies (rw), no two in a row";
            default -> "with two anti-dependencies (rw) in a row";
        };
        return worded(shape.text() + time.suffix(), proof, "form a cycle " + kind + given(time));
    }

    private static String given(Time time) {
        return time == Time.NONE ? "" : time == Time.PROCESS ? ", given process order" : ", given real time";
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
