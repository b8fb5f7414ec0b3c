package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Validity;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.internal.graph.Criterion;
import dev.minos.checker.txn.internal.graph.Criterion.Cycles;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.DependencyGraph;
import dev.minos.checker.txn.internal.graph.View;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.RefutingAnomaly;
import dev.minos.checker.txn.internal.search.Effort;
import dev.minos.checker.txn.internal.search.SessionCausality;
import dev.minos.checker.txn.internal.search.VersionSearch;
import dev.minos.checker.txn.internal.search.Visibility;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides all levels, cheapest means first: anomalies that need no graph, cycles that every version order has, a short search
 * for each level that is still open, and a search until the deadline for the requested ones. A level that holds settles all
 * below it, and a refuted one all above it. One thread.
 */
public final class Decision {
    private static final long SHORT_SEARCH_STEPS = 10_000_000;
    private static final long SHORT_SEARCH_STEPS_PER_VERSION = 300;
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final Observations seen;
    private final List<IsolationLevel> requested;
    private final List<IsolationLevel> strongestFirst = new ArrayList<>(IsolationLevel.decided());
    private final Map<IsolationLevel, Validity> verdicts = new EnumMap<>(IsolationLevel.class);
    private final DependencyGraph graph;
    private final Counterexamples counterexamples;
    private List<RefutingAnomaly> findings = List.of();

    private Decision(Observations seen, List<IsolationLevel> requested) {
        this.seen = seen;
        this.requested = requested;
        Collections.reverse(strongestFirst);
        graph = new DependencyGraph(seen);
        counterexamples = new Counterexamples(seen, graph, requested);
    }

    public static Decision of(Observations seen, List<IsolationLevel> requested, Duration timeout) {
        long deadlineNanos = System.nanoTime() + (timeout.compareTo(LONGEST) > 0 ? LONGEST : timeout).toNanos();
        Decision decision = new Decision(seen, requested);
        decision.decide(deadlineNanos);
        decision.verdicts
                .entrySet()
                .removeIf(level -> level.getValue() == Validity.VALID && decision.lacksTimes(level.getKey()));
        return decision;
    }

    /** Whether a cycle refutes the level, whatever anomalies need no graph. False if the time runs out. */
    public static boolean refutes(Observations part, IsolationLevel level, long deadlineNanos) {
        Decision decision = new Decision(part, List.of(level));
        Criterion criterion = Criterion.of(level);
        if (decision.graph.hasCycle(criterion == null ? readCommitted(level) : criterion)) {
            return true;
        }
        try {
            return part.isCoherent()
                    && (criterion == null || decision.dependsOnOpenOrders(criterion))
                    && !decision.cycles(level, new Effort(Long.MAX_VALUE, deadlineNanos))
                            .isEmpty();
        } catch (Effort.Exhausted e) {
            return false;
        }
    }

    private void decide(long deadlineNanos) {
        seen.findings().forEach(finding -> finding.refuted().forEach(this::refute));
        strongestFirst.forEach(this::decideByGraph);
        long steps = SHORT_SEARCH_STEPS + SHORT_SEARCH_STEPS_PER_VERSION * seen.versions();
        for (IsolationLevel level : strongestFirst) {
            // Repeatable read would only repeat a search that ran out of steps.
            if (level != IsolationLevel.REPEATABLE_READ || verdicts.containsKey(IsolationLevel.SERIALIZABLE)) {
                search(level, new Effort(steps, deadlineNanos));
            }
        }
        List<IsolationLevel> wanted =
                strongestFirst.stream().filter(this::isWanted).toList();
        for (int i = 0; i < wanted.size(); i++) {
            long now = System.nanoTime();
            if (isWanted(wanted.get(i))) {
                search(wanted.get(i), new Effort(Long.MAX_VALUE, now + (deadlineNanos - now) / (wanted.size() - i)));
            }
        }
        findings = counterexamples.list();
        findings.forEach(finding -> finding.refuted().forEach(this::refute));
    }

    private void decideByGraph(IsolationLevel level) {
        Criterion criterion = Criterion.of(level);
        if (verdicts.containsKey(level) || criterion == null) {
            return;
        }
        if (graph.hasCycle(criterion)) {
            refute(level);
        } else if (seen.isCoherent() && !dependsOnOpenOrders(criterion)) {
            hold(level);
        }
    }

    /** Elsewhere, any topological order of the graph also orders the open chains without a cycle. */
    private boolean dependsOnOpenOrders(Criterion criterion) {
        return (seen.areLists() ? criterion.cycles() == Cycles.NONADJACENT : criterion.hasAntiDependencies())
                && seen.hasOpenOrder();
    }

    /** Whether the level is open, and is requested or could settle a requested level that has no check of its own. */
    private boolean isWanted(IsolationLevel level) {
        return !verdicts.containsKey(level)
                && requested.stream()
                        .filter(asked -> !verdicts.containsKey(asked))
                        .anyMatch(asked -> asked == level
                                || (!strongestFirst.contains(asked) && (asked.implies(level) || level.implies(asked))));
    }

    private void search(IsolationLevel level, Effort effort) {
        if (verdicts.containsKey(level) || !seen.isCoherent()) {
            return;
        }
        List<Cycle> cycles;
        try {
            cycles = cycles(level, effort);
        } catch (Effort.Exhausted e) {
            return; // The level stays unknown.
        }
        Criterion criterion = Criterion.of(level);
        if (cycles.isEmpty()) {
            hold(level);
        } else if (criterion == null) {
            counterexamples.refutedByVisibility(level, cycles.get(0));
            refute(level);
        } else {
            counterexamples.refutedBySearch(criterion, cycles);
            refute(criterion.level());
        }
    }

    /** What a search finds against a level whose graph has no cycle; empty if the level holds. */
    private List<Cycle> cycles(IsolationLevel level, Effort effort) {
        Criterion criterion = Criterion.of(level);
        if (criterion != null) {
            return new VersionSearch(seen, graph.view(criterion), effort).refutation();
        }
        Visibility.Reach reach =
                level == IsolationLevel.READ_ATOMIC ? Visibility.Reach.DIRECT : Visibility.Reach.TRANSITIVE;
        View view = graph.view(readCommitted(level));
        Cycle cycle = level == IsolationLevel.STRONG_SESSION_CAUSAL && graph.hasProcessOrder()
                ? new SessionCausality(seen, view, effort).violation()
                : new Visibility(seen, view, reach, effort).violation();
        return cycle == null ? List.of() : List.of(cycle);
    }

    /** The form of read committed that a level of atomic visibility includes. */
    private static Criterion readCommitted(IsolationLevel level) {
        boolean sessions = level.implies(IsolationLevel.STRONG_SESSION_READ_COMMITTED);
        return new Criterion(Cycles.WRITES_AND_READS, sessions ? Criterion.Time.PROCESS : Criterion.Time.NONE);
    }

    private void hold(IsolationLevel level) {
        Arrays.stream(IsolationLevel.values()).filter(level::implies).forEach(weaker -> settle(weaker, Validity.VALID));
    }

    private void refute(IsolationLevel level) {
        for (IsolationLevel stronger : IsolationLevel.values()) {
            if (stronger.implies(level)) {
                settle(stronger, Validity.INVALID);
            }
        }
    }

    private void settle(IsolationLevel level, Validity validity) {
        Validity earlier = verdicts.put(level, validity);
        if (earlier != null && earlier != validity) {
            throw new IllegalStateException(level.text() + " was both proved and refuted");
        }
    }

    /** The levels that are not unknown. */
    public Map<IsolationLevel, Validity> verdicts() {
        return Map.copyOf(verdicts);
    }

    /** The anomalies that the requested levels forbid. */
    public List<Anomaly> anomalies() {
        return findings.stream().map(RefutingAnomaly::anomaly).toList();
    }

    /** Why the requested levels together are unknown; null if one is refuted or all hold. */
    public @Nullable String reason() {
        if (requested.stream().anyMatch(level -> verdicts.get(level) == Validity.INVALID)) {
            if (findings.isEmpty()) {
                throw new IllegalStateException("a level was refuted without an anomaly");
            }
            return null;
        }
        return requested.stream()
                .filter(level -> !verdicts.containsKey(level))
                .map(this::whyUnknown)
                .findFirst()
                .orElse(null);
    }

    /** Session order can refute a level that asks for real-time order, but cannot prove it. */
    private boolean lacksTimes(IsolationLevel level) {
        return !seen.history().hasRealTime()
                && (level.implies(IsolationLevel.STRONG_READ_UNCOMMITTED)
                        || level.implies(IsolationLevel.LINEARIZABLE));
    }

    private String whyUnknown(IsolationLevel level) {
        if (lacksTimes(level)) {
            return "the file has no times, so it cannot show that " + level.text()
                    + " holds; ask for a level with session"
                    + " order, such as --consistency strong-session-serializable";
        }
        if (!strongestFirst.contains(level)) {
            return "Minos has no check for " + level.text()
                    + " itself; it proved no stronger level and refuted no weaker one";
        }
        return seen.isCoherent()
                ? "the search for " + level.text() + " reached the time limit"
                : level.text() + " depends on the order of appends, on which the reads disagree";
    }
}
