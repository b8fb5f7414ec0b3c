package dev.minos.search.internal;

import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.Impact;
import dev.minos.scenario.Condition;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.result.RunEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Learns how long the store's elections take, and how much faster it can be asked to hold them. Belongs to one thread. */
final class Elections {
    private static final long LEAST_MILLIS = 100;
    private static final long MOST_SLACK_MILLIS = 2_000;
    /** A shorter election timeout gains little, since a cut takes as long to verify. */
    private static final long FASTEST_TIMEOUT = 75;
    /** A store whose start {@linkplain Start#cost costs} more, such as one on a JVM, also pauses for longer. */
    private static final Duration LIGHT_START = Duration.ofSeconds(2);

    /** The store's own election timeout, or 0 if its file does not declare it. */
    private final long declared;
    /** The unit in which the store counts its timeout, or 0. */
    private final long tick;
    /** The time that an election takes with the store's own settings, and with those of the current cluster. */
    private long own;

    private long current;
    /** What a new leader needs beyond its election before it serves, as far as episodes with a {@link #gap} suggest. */
    private long slack;

    private long restart;
    private long timeout;
    private boolean hasSlowedDown;
    private boolean isProven;

    Elections(Duration declared, Duration tick) {
        this.declared = declared.toMillis();
        this.tick = tick.toMillis();
        this.timeout = inTicks(4 * FASTEST_TIMEOUT);
    }

    /** Faults that are timed for a shorter timeout than the store really has would end before its elections. */
    private long inTicks(long millis) {
        return tick == 0 ? millis : (millis + tick - 1) / tick * tick;
    }

    /** The moments at which a node was seen to become the leader. */
    static List<Long> changes(RunEvents events) {
        return events.events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.NEW_LEADER.text()))
                .map(RunEvents.Event::fromNanos)
                .toList();
    }

    /** Whether another node took over from a leader, and acknowledged a write. A leader that returns is no failover. */
    static boolean hasFailedOver(RunResult result) {
        return result.conditions().reached().counts().getOrDefault(Condition.Kind.FAILOVER.text(), 0L) > 0;
    }

    /**
     * Why an episode of chains tested too little; null if it tested enough. Its faults are too brief for each to demand
     * service, but a store whose leader never changed, or that served nobody after a change, has shown nothing.
     */
    static @Nullable String gap(List<Window> windows, List<Long> changes, boolean reportsLeader) {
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

    /** From an episode that removed a node of a cluster with the store's own settings. */
    void measured(RunResult result, List<Long> changes) {
        // Without a reported leader only the stall shows it, and the longest is that of the leader's loss.
        long stall = result.windows().isEmpty()
                ? 0
                : result.windows().get(0).recovery().stallNanos() / 1_000_000;
        own = Math.max(own, changes.isEmpty() ? stall : usual(result.windows(), changes.subList(0, 1)));
        current = own;
    }

    /** From any episode. */
    void learnRestart(RunEvents events) {
        // A restart lasts until the node serves, so only the shortest did not wait for an election too.
        events.events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.RESTART.text()))
                .mapToLong(event -> (event.toNanos() - event.fromNanos()) / 1_000_000)
                .filter(millis -> millis > 0)
                .min()
                .ifPresent(millis -> restart = restart == 0 ? millis : (Math.min(millis, 2 * restart) + restart) / 2);
    }

    /** From an episode of chains. */
    void learn(List<Window> windows, List<Long> changes) {
        long usual = usual(windows, changes);
        if (usual > 0) {
            current = current == 0 ? usual : (current + usual) / 2;
        }
        if (isProven) {
            // Whatever took longer was waiting for a slow link or a restart, for which chains allow separately.
            // Whatever took less than the timeout was caused by an earlier fault than the latest.
            current = Math.max(timeout, Math.min(current, timeout * 7 / 4 + tick));
        }
    }

    /** After an episode of chains. One with a {@link #gap} was too fast for the store, so the next ones leave it more time. */
    void adapt(boolean hadGap) {
        slack = hadGap ? Math.min(MOST_SLACK_MILLIS, current + 2 * slack) : slack * 3 / 4;
    }

    /**
     * The lower quartile of the times from the latest fault to each change; 0 if there are none. The longer times include
     * split votes, restarts and slow links.
     */
    private static long usual(List<Window> windows, List<Long> changes) {
        List<Long> times = new ArrayList<>();
        for (long change : changes) {
            windows.stream()
                    .mapToLong(window -> (change - window.fromNanos()) / 1_000_000)
                    .filter(millis -> millis > 0)
                    .min()
                    .ifPresent(times::add);
        }
        return times.isEmpty() ? 0 : times.stream().sorted().toList().get(times.size() / 4);
    }

    /** @param failover stands in until an election has been measured */
    Duration time(Duration failover) {
        return current == 0 ? failover : Duration.ofMillis(Math.max(LEAST_MILLIS, current));
    }

    /** The time that a chain allows for an election. Unlike {@link #time}, it says nothing of which clusters suit the store. */
    Duration timeInChains(Duration failover) {
        return time(failover).plusMillis(slack);
    }

    /** @param startUp of a whole cluster, with its first election; it stands in until a restart has been measured */
    Duration restart(Duration startUp) {
        return restart == 0 ? startUp.dividedBy(2) : Duration.ofMillis(Math.min(restart, startUp.toMillis()));
    }

    /** The election timeout for the next cluster in milliseconds; 0 unless it is clearly shorter than the store's own. */
    long timeout(Duration startCost) {
        // The first start includes that of the testbed, so a later one may still show that the store is light.
        if (!hasSlowedDown && timeout > inTicks(FASTEST_TIMEOUT) && startCost.compareTo(LIGHT_START) < 0) {
            timeout = inTicks(FASTEST_TIMEOUT);
            isProven = false;
        }
        // An election takes between one and two timeouts, but a measurement includes split votes and the machine's
        // load.
        return (declared > 0 ? 3 * timeout <= 2 * declared : 2 * timeout < own) ? timeout : 0;
    }

    /** The latest {@link #timeout}, whether or not it is shorter than the store's own. */
    long wanted() {
        return timeout;
    }

    /** Whether the store has kept one leader with the current {@link #timeout} while nothing was wrong. */
    boolean isProven() {
        return isProven;
    }

    void prove() {
        isProven = true;
        slack = 0;
        current = timeout * 3 / 2 + tick;
    }

    /** The store did not bear the current {@link #timeout}. */
    void slowDown() {
        timeout *= 2;
        hasSlowedDown = true;
        isProven = false;
        current = own;
    }
}
