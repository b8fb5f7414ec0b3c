package dev.minos.scenario.internal.execute.event;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.minos.fault.FaultLog;
import dev.minos.fault.Link;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.NodeStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows nodes that restart or catch up. A catch-up is often over between two statuses, and many stores report no log
 * position, so a node counts as behind if clients had writes acknowledged while it was away. The class is thread-safe.
 */
final class Recoveries {
    /** Statuses are not simultaneous, so a node lags only if it lacks what another had this long ago. */
    private static final long LAG_NANOS = Duration.ofSeconds(1).toNanos();

    private final EventLog log;
    private final Supplier<LongSupplier> writes;
    private final Predicate<String> isRunning;
    /** Counts the writes that each absent node misses. */
    private final Map<String, LongSupplier> away = new HashMap<>();
    /** The nodes that each active fault has taken away. */
    private final Map<Integer, List<String>> taken = new HashMap<>();

    private final Set<String> starting = new HashSet<>();
    /** The log position at which each catch-up in progress ends. */
    private final Map<String, Long> goals = new HashMap<>();

    private final Map<String, Long> lags = new HashMap<>();
    /** The highest log position of any node, by the recent times at which it rose. */
    private final TreeMap<Long, Long> highest = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    private @Nullable String lastRestarted;

    /** @param writes starts a count of acknowledged writes */
    Recoveries(EventLog log, Supplier<LongSupplier> writes, Predicate<String> isRunning) {
        this.log = log;
        this.writes = writes;
        this.isRunning = isRunning;
    }

    synchronized @Nullable String lastRestarted() {
        return lastRestarted;
    }

    synchronized void restarted(String node) {
        failed(node);
        if (!starting.add(node)) {
            log.ended(Event.RESTART, node);
        }
        lastRestarted = node;
        away.computeIfAbsent(node, absent -> writes.get());
        log.began(Event.RESTART, node, "");
    }

    void fault(FaultLog.Entry entry, @Nullable String leader) {
        if (entry.phase() == FaultLog.Phase.INSTALLED) {
            take(entry.id(), takenBy(FaultSpan.of(entry), leader));
        } else {
            // No lock is held here, because a process that is being stopped may be slow to say whether it runs.
            giveBack(entry.id(), nodesOf(entry.id()).stream().filter(isRunning).toList());
        }
    }

    private synchronized void take(int fault, List<String> nodes) {
        taken.put(fault, nodes);
        nodes.forEach(node -> away.computeIfAbsent(node, absent -> writes.get()));
    }

    private synchronized List<String> nodesOf(int fault) {
        return taken.getOrDefault(fault, List.of());
    }

    private synchronized void giveBack(int fault, List<String> running) {
        taken.remove(fault);
        for (String node : running) {
            boolean isHeld = taken.values().stream().anyMatch(others -> others.contains(node));
            if (!isHeld && !starting.contains(node)) {
                isBack(node);
            }
        }
    }

    /**
     * Returns the nodes that a fault takes away. For a partition, these are the nodes that no longer hear the leader's
     * majority or, without a leader, the nodes that hear the fewest others.
     */
    private static List<String> takenBy(FaultSpan fault, @Nullable String leader) {
        Impact impact = fault.impact();
        if (!impact.silencesLinks()) {
            return impact.stopsNodes() ? fault.nodes() : List.of();
        }
        Map<String, Long> deafness = fault.links().stream().collect(groupingBy(Link::to, TreeMap::new, counting()));
        long most = deafness.isEmpty() ? 0 : Collections.max(deafness.values());
        List<String> deafest = deafness.keySet().stream()
                .filter(node -> deafness.getOrDefault(node, 0L) == most)
                .toList();
        boolean isUniform = deafest.size() == deafness.size();
        return leader == null || !isUniform
                ? deafest
                : fault.links().stream()
                        .filter(link -> link.from().equals(leader))
                        .map(Link::to)
                        .sorted()
                        .toList();
    }

    synchronized void answered(NodeStatus status) {
        String node = status.node();
        long position = status.applied() > 0 ? status.applied() : status.commit();
        long nanos = log.nanos();
        if (position > top()) {
            highest.put(nanos, position);
        }
        highest.headMap(highest.floorKey(nanos - LAG_NANOS)).clear();
        Long goal = goals.get(node);
        if (goal != null && position >= goal) {
            endCatchUp(node);
        }
        if (status.ready() && starting.remove(node)) {
            log.ended(Event.RESTART, node);
            isBack(node);
        }
        Long lagBefore = lags.put(node, top() - position);
        if (lagBefore != null
                && top() - position < lagBefore
                && position < highest.firstEntry().getValue()) {
            away.remove(node);
            catchUp(node, "lag " + (top() - position));
        }
    }

    synchronized void failed(String node) {
        lags.remove(node);
        endCatchUp(node);
    }

    private long top() {
        return highest.lastEntry().getValue();
    }

    private void isBack(String node) {
        LongSupplier missed = away.remove(node);
        if (missed != null && missed.getAsLong() > 0) {
            catchUp(node, "writes missed: " + missed.getAsLong());
        }
    }

    private void catchUp(String node, String detail) {
        if (top() == 0) {
            log.happened(Event.CATCH_UP, node, detail);
        } else if (goals.putIfAbsent(node, top()) == null) {
            log.began(Event.CATCH_UP, node, detail);
        }
    }

    private void endCatchUp(String node) {
        if (goals.remove(node) != null) {
            log.ended(Event.CATCH_UP, node);
        }
    }
}
