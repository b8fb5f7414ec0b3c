package dev.minos.search.strategy;

import dev.minos.fault.Cluster;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Condition;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.generate.Observation.Failover;
import dev.minos.search.generate.Observation.Pace;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.StoreProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Extracts from the result of an episode the measurements for a {@link StoreProfile}. Times are in milliseconds. */
public final class Measurements {
    /** How much later than its first served request a new leader may show in the statuses. */
    private static final long STATUS_LAG = 1_000;

    /**
     * The reasons for an inconclusive episode that a longer one would remove. A mode that is undecided or read no write
     * gives no reason, and also counts as lack of time.
     */
    private static final Set<Clause.Kind> LACK_OF_TIME = Set.of(Clause.Kind.TOO_FEW_READS, Clause.Kind.TOO_SHORT);

    private Measurements() {}

    /** Measures a cluster that has just started, before it gets requests. */
    public static StoreProfile.Start start(Cluster cluster, Duration took) {
        try {
            long ticks = cluster.nodes().stream()
                    .mapToLong(node -> Math.max(0, cluster.process(node).cpuTicks()))
                    .sum();
            return new StoreProfile.Start(took.toMillis(), 10 * ticks);
        } catch (RuntimeException withoutProcesses) {
            // A user's cluster may refuse in any way, and the figure only tunes the search.
            return new StoreProfile.Start(took.toMillis(), 0);
        }
    }

    /** Returns whether a process has met an injected error, and has not served normally since. */
    public static boolean hasMetError(Cluster cluster) {
        return cluster.nodes().stream()
                .anyMatch(node -> cluster.disk(node) != null
                        && cluster.process(node).lives().hasMetError());
    }

    /** Returns the moments at which a node was seen to become the leader. */
    public static List<Long> changes(RunEvents events) {
        return events.events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.NEW_LEADER.text()))
                .map(RunEvents.Event::fromNanos)
                .toList();
    }

    /** Returns whether another node took over from a leader, and acknowledged a write. A leader that returns is no failover. */
    public static boolean hasFailedOver(RunResult result) {
        return result.verdict().conditions().reached().counts().getOrDefault(Condition.Kind.FAILOVER.text(), 0L) > 0;
    }

    /**
     * Returns why an episode of chains tested too little, or null if it tested enough. Its faults are too brief for
     * each to demand service, but a store whose leader never changed, or that served no client after a change, has
     * shown nothing.
     */
    public static @Nullable String gap(List<Window> windows, List<Long> changes, boolean reportsLeader) {
        if (reportsLeader && changes.isEmpty()) {
            return "The leader never changed.";
        }
        boolean hasServed = windows.stream()
                // Slow links may be the background of the whole episode.
                .filter(window -> Impact.of(window.fault()) != Impact.DEGRADES_LINKS)
                .skip(1)
                .filter(window -> changes.isEmpty() || window.fromNanos() > changes.get(0))
                .map(window -> window.traffic().get(Workload.WRITE))
                .anyMatch(writes -> writes != null && writes.oks() > 0);
        return hasServed ? null : "No write succeeded during the faults that followed the first change of the leader.";
    }

    /**
     * Returns the duration of the shortest restart, or 0 if there was none. A restart lasts until the node serves, so
     * longer ones may include an election.
     */
    public static long restart(RunEvents events) {
        return events.events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.RESTART.text()))
                .mapToLong(event -> (event.toNanos() - event.fromNanos()) / 1_000_000)
                .filter(millis -> millis > 0)
                .min()
                .orElse(0);
    }

    /** Returns whether the traffic of an episode other than a chain suited the store. */
    public static Pace traffic(RunResult result) {
        List<Clause.Kind> gaps = result.verdict().notes().clauses(Effect.UNTESTED).stream()
                .map(Clause::kind)
                .toList();
        if (gaps.contains(Clause.Kind.TOO_FEW_WRITES)) {
            // The warm-up waits for writes, so it was the clients' timeout that was too short, and not the episode.
            return Pace.TOO_FEW_WRITES;
        }
        boolean wasShort = result.cause() == Cause.INCONCLUSIVE && LACK_OF_TIME.containsAll(gaps);
        return wasShort ? Pace.TOO_LITTLE_TRAFFIC : Pace.TRAFFIC_SUITED;
    }

    /**
     * Estimates the duration of an election, or returns 0 if there was none. The estimate is the lower quartile of the
     * times from the loss of nodes to a change of the leader while they were away; longer times include split votes.
     */
    public static long election(List<Window> windows, List<Long> changes) {
        List<Long> times = new ArrayList<>();
        for (long change : changes) {
            windows.stream()
                    .filter(window -> window.fromNanos() < change && change <= window.toNanos())
                    .filter(Measurements::removesNodes)
                    .max(Comparator.comparingLong(Window::fromNanos))
                    .filter(window -> window.left() != Window.Left.NO_MAJORITY)
                    .ifPresent(window -> times.add((change - window.fromNanos()) / 1_000_000));
        }
        return times.isEmpty() ? 0 : times.stream().sorted().toList().get(times.size() / 4);
    }

    /**
     * Returns whether the fault takes whole nodes away. A cut of single links may leave a leader that is neither
     * replaced nor able to serve.
     */
    private static boolean removesNodes(Window window) {
        return Impact.of(window.fault()).stopsNodes()
                || Set.of("isolate", "partition").contains(FaultKind.verbOf(window.fault()));
    }

    /**
     * Measures the failover during the first fault, if there was one. {@code changes} is null if the store does not
     * report its leader.
     */
    public static Failover failover(RunResult run, @Nullable List<Long> changes, StoreProfile known, long longest) {
        // A patient client would measure its own timeout, and a second fault the two together.
        List<Window> windows = run.windows();
        if (windows.isEmpty() || run.scenario().workload().timeout().toMillis() > known.failover()) {
            return Failover.UNSEEN;
        }
        Window first = windows.get(0);
        long end = Math.min(
                first.toNanos(),
                windows.size() == 1 ? Long.MAX_VALUE : windows.get(1).fromNanos());
        // Two nodes need no majority if a service decides between them.
        boolean hasQuorum = first.left() != Window.Left.NO_MAJORITY
                || (hasFailedOver(run) && run.scenario().nodes() == 2);
        if (!removesNodes(first) || !hasQuorum || first.hitsAService()) {
            return Failover.UNSEEN;
        }
        long elected = changes == null
                ? -1
                : changes.stream()
                        .filter(change -> hasFailedOver(run) && first.fromNanos() < change && change <= end)
                        .map(change -> (change - first.fromNanos()) / 1_000_000)
                        .findFirst()
                        .orElse(0L);
        long stall = first.recovery().stallNanos() / 1_000_000;
        return failover(stall, (end - first.fromNanos()) / 1_000_000, elected, longest);
    }

    /** @param elected the time until another node led; 0 if none did, and -1 if the store does not report that */
    static Failover failover(long stall, long length, long elected, long longest) {
        if (elected > stall + STATUS_LAG) {
            // The old leader went on acknowledging writes, so no stall has shown the failover.
            return new Failover(Math.min(longest, elected), elected / 4, false);
        } else if (stall < length) {
            boolean hasMattered = stall >= Millis.LEAST_FAILOVER && elected != 0;
            return hasMattered ? Failover.of(Math.min(longest, stall)) : Failover.UNSEEN;
        }
        // A store that did not serve under the fault may be broken, which must not lengthen its deadlines.
        return length >= longest * 9 / 10 ? Failover.ABSENT : Failover.UNSEEN;
    }
}
