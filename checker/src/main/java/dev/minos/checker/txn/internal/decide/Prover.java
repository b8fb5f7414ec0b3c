package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.internal.decide.Order.Basis;
import dev.minos.checker.txn.internal.graph.Kind;
import dev.minos.checker.txn.internal.graph.TiedOrder;
import dev.minos.checker.txn.internal.observe.Groups;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Read;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import dev.minos.history.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * Proves that the few transactions of a {@link Core} violate a level, in steps that a reader can follow. It supplies
 * counterexamples, never verdicts. One thread, one use.
 *
 * <p>It starts from the edges that the reads show. An order of two writes is forced if the opposite closes a cycle, and
 * the proof ends where a forced order closes one, too. If nothing is forced, it supposes an order and refutes that first.
 */
final class Prover {
    private static final int MOST_SUPPOSITIONS = 200;

    private final Observations core;
    private final Writes writes;
    private final Reads reads;
    private final LinkGraph graph;
    private final Comparator<List<Link>> preferred;

    /** For each two writes of a key whose order no read shows, a supposition. */
    private final List<Order> pairs = new ArrayList<>();

    private Prover(Observations core, LinkGraph graph, Comparator<List<Link>> preferred) {
        this.core = core;
        this.graph = graph;
        this.preferred = preferred;
        writes = core.writes();
        reads = core.reads();
    }

    /**
     * A forbidden cycle, whose orders lead to the rest of the proof; empty if the level holds.
     *
     * @param preferred of two cycles that could end the proof, the lesser does
     */
    static List<Link> prove(
            Observations core, IsolationLevel level, Comparator<List<Link>> preferred, long deadlineNanos)
            throws TimeoutException {
        LinkGraph graph = new LinkGraph(core.history().size(), level, deadlineNanos);
        Prover prover = new Prover(core, graph, preferred);
        for (int key = 0; key < core.keys(); key++) {
            prover.linkKey(key);
        }
        prover.linkTime(level);
        List<Link> evident = graph.shortestCycle(graph.links());
        List<Link> cycle = new ArrayList<>(evident.isEmpty() ? prover.refute(prover.pairs, 0) : evident);
        cycle.stream()
                .min(Comparator.comparingInt(Link::from))
                .ifPresent(first -> Collections.rotate(cycle, -cycle.indexOf(first)));
        return cycle;
    }

    private void linkTime(IsolationLevel level) {
        History history = core.history();
        boolean realTime = history.hasRealTime() && level.implies(IsolationLevel.STRONG_READ_UNCOMMITTED);
        if (!level.implies(IsolationLevel.STRONG_SESSION_READ_UNCOMMITTED)) {
            return;
        }
        Kind kind = realTime ? Kind.REALTIME : Kind.PROCESS;
        TiedOrder.of(core, kind).forEach(edge -> graph.add(Link.inTime(kind, edge.from(), edge.to())));
        for (int to = 0; to < history.size(); to++) {
            for (int from = 0; from < to; from++) {
                if (core.isCommitted(from)
                        && core.isCommitted(to)
                        && history.completed(from) < history.invoked(to)
                        && (realTime || history.process(from) == history.process(to))) {
                    graph.add(Link.inTime(kind, from, to));
                }
            }
        }
    }

    private void linkKey(int key) {
        List<Integer> chain = new ArrayList<>();
        for (int at = writes.initial(key); at != Writes.NONE && (core.areLists() || chain.isEmpty()); ) {
            chain.add(at);
            at = core.next(at);
        }
        // The appends that were read, in their order, then the other writes.
        List<Integer> versions = new ArrayList<>(chain);
        IntStream.range(0, writes.size())
                .filter(write -> writes.key(write) == key && !writes.isIntermediate(write) && !chain.contains(write))
                .filter(write -> core.isCommitted(writes.transaction(write)))
                .forEach(versions::add);
        for (int i = 0; i < versions.size(); i++) {
            for (Read read : readsOf(versions.get(i))) {
                for (int j = 1; j < versions.size(); j++) {
                    if (j == i || (j < i && core.areLists())) {
                        add(Link.saw(writes, read, versions.get(j)));
                    } else if (i == 0 || core.areLists()) {
                        add(Link.missed(writes, read, versions.get(j), null));
                    }
                }
            }
            for (int j = 1; j < i; j++) {
                relate(versions.get(j), versions.get(i), chain);
            }
        }
    }

    private void relate(int one, int other, List<Integer> chain) {
        if (writes.transaction(one) == writes.transaction(other)) {
            return;
        }
        if (chain.contains(one) || wasReadByAuthor(one, other)) {
            impose(new Order(one, other, Basis.READ));
        } else if (wasReadByAuthor(other, one)) {
            impose(new Order(other, one, Basis.READ));
        } else {
            pairs.add(new Order(one, other, Basis.SUPPOSED));
        }
    }

    private boolean wasReadByAuthor(int version, int write) {
        return readsOf(version).stream().anyMatch(read -> read.row() == writes.transaction(write));
    }

    private List<Read> readsOf(int version) {
        Groups readers = core.readsByVersion();
        return IntStream.range(0, readers.size(version))
                .mapToObj(i -> reads.step(readers.member(version, i)))
                .toList();
    }

    private void add(Link link) {
        if (link.from() != link.to()) {
            graph.add(link);
        }
    }

    private void impose(Order order) {
        linksOf(order).forEach(graph::add);
    }

    /** The rw edges of lists need no order, and are there from the start. */
    private List<Link> linksOf(Order order) {
        List<Link> links = new ArrayList<>(List.of(Link.overwrite(writes, order)));
        for (Read read : core.areLists() ? List.<Read>of() : readsOf(order.earlier)) {
            if (read.row() != writes.transaction(order.later)) {
                links.add(Link.missed(writes, read, order.later, order));
            }
        }
        return links;
    }

    private List<Link> closedBy(Order order) throws TimeoutException {
        return graph.shortestCycle(linksOf(order));
    }

    /** A cycle that follows from the orders so far, however the open pairs are ordered; empty if there is none. */
    private List<Link> refute(List<Order> pairsLeft, int suppositions) throws TimeoutException {
        List<Order> open = new ArrayList<>(pairsLeft);
        if (suppositions > MOST_SUPPOSITIONS) {
            throw new TimeoutException();
        }
        while (!open.isEmpty()) {
            int before = open.size();
            List<Link> cycle = force(open);
            if (!cycle.isEmpty()) {
                return cycle;
            }
            if (open.size() == before) {
                Order supposed = open.remove(0);
                int mark = graph.links().size();
                impose(supposed);
                cycle = refute(open, suppositions + 1);
                graph.truncate(mark);
                if (!Order.premisesOf(cycle).contains(supposed)) {
                    return cycle;
                }
                impose(supposed.refutedBy(cycle));
            }
        }
        return List.of();
    }

    /**
     * Takes out the pairs whose order is forced, and imposes it; returns the cycle if one of them closes it. All pairs are
     * examined before the first is imposed, which keeps proofs shallow.
     */
    private List<Link> force(List<Order> open) throws TimeoutException {
        List<Order> forced = new ArrayList<>();
        List<Order> free = new ArrayList<>();
        for (Order pair : open) {
            Order order = forcedBy(pair);
            order = order.basis == Basis.FORCED ? order : forcedBy(opposite(pair));
            if (order.basis != Basis.FORCED) {
                free.add(pair);
            } else if (closedBy(order).isEmpty()) {
                forced.add(order);
            } else {
                return contradiction(order);
            }
        }
        for (Order order : forced) {
            if (!closedBy(order).isEmpty()) {
                return contradiction(order);
            }
            impose(order);
        }
        open.clear();
        open.addAll(free);
        return List.of();
    }

    /** The opposite of a supposition that closes a cycle; otherwise the supposition. */
    private Order forcedBy(Order supposed) throws TimeoutException {
        List<Link> cycle = closedBy(supposed);
        return cycle.isEmpty() ? supposed : supposed.refutedBy(cycle);
    }

    private static Order opposite(Order order) {
        return new Order(order.later, order.earlier, Basis.SUPPOSED);
    }

    /** Both orders of a pair close a cycle, so either cycle can end the proof. */
    private List<Link> contradiction(Order forced) throws TimeoutException {
        List<Link> one = closedBy(forced);
        List<Link> other = closedBy(forcedBy(new Order(forced.earlier, forced.later, Basis.SUPPOSED)));
        return preferred.compare(one, other) <= 0 ? one : other;
    }
}
