package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.Dependency;
import dev.minos.checker.txn.internal.graph.Shape;
import dev.minos.checker.txn.internal.observe.Observations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** A cycle among the transactions of a part of the history, with the reasons for its edges. */
record CycleProof(Observations part, List<Link> links) {
    /** The most that one proof may add to a check. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    /** For a cycle of the graph. Any inferred edge is said to lack a proof. */
    static CycleProof of(Observations seen, Cycle cycle) {
        return new CycleProof(seen, Links.of(seen, cycle));
    }

    /**
     * For a cycle of a search. A search keeps no reasons for what it inferred, so they are found again among as few
     * transactions as possible, which may lead to another cycle.
     */
    static CycleProof of(Observations seen, IsolationLevel level, Cycle cycle, Comparator<Cycle> preferred) {
        if (cycle.edges().stream().noneMatch(Dependency::inferred)) {
            return of(seen, cycle);
        }
        long deadlineNanos = System.nanoTime() + TIME_LIMIT.toNanos();
        try {
            Observations core = Core.of(seen, level, cycle, deadlineNanos);
            List<Link> links = Prover.prove(core, level, Comparator.comparing(Link::cycle, preferred), deadlineNanos);
            return links.isEmpty() ? of(seen, cycle) : new CycleProof(core, links);
        } catch (TimeoutException e) {
            return of(seen, cycle);
        }
    }

    Shape shape() {
        return Link.cycle(links).shape();
    }
}
