package dev.minos.search.internal;

import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.kind.Impact;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Clause;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.generate.Generator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Learns how fast the store is, so that episodes are as short as they can be. Belongs to one thread. */
final class Pace {
    /** How long a measurement waits for writes before it is repeated with clients that wait longer. */
    static final Duration IMPATIENT_WAIT = Duration.ofSeconds(6);

    private static final int SAMPLES = 7;
    /** A shorter stall is no failover: the fault hit a node that did not matter. */
    private static final long LEAST_FAILOVER = 400;

    /** A new leader may be seen so much later than it serves. */
    private static final long STATUS_LAG = 1_000;

    private static final long LEAST_MARGIN = 250;
    private static final long MOST_MARGIN = 3_000;

    private static final long FIRST_RAISED_TIMEOUT = 1_000;
    private static final long MOST_RAISED_TIMEOUT = 4_000;

    private final Deque<Long> stalls = new ArrayDeque<>();
    private final Duration longest;
    private long margin = LEAST_MARGIN;
    private long leastTimeout;
    /** What a store needs that is slow during faults; {@link #leastTimeout} never falls below it. */
    private long timeoutInFaults;
    /** False for a store that waits for its primary to return. */
    private boolean failsOver = true;

    /**
     * @param known the failover time that an earlier search measured, in milliseconds; 0 if none did
     * @param longest a store that takes longer is taken not to fail over
     */
    Pace(long known, Duration longest) {
        this.longest = longest;
        if (known > 0) {
            add(Math.max(LEAST_FAILOVER, known));
        }
    }

    Duration longest() {
        return longest;
    }

    /** The lower median of the latest times from the loss of a node until the others served without it. */
    Duration failover() {
        long median = stalls.isEmpty()
                ? Generator.USUAL_FAILOVER.toMillis()
                : stalls.stream().sorted().toList().get((stalls.size() - 1) / 2);
        return Duration.ofMillis(Math.max(median, leastTimeout));
    }

    /** Below it, a slow store or a busy machine has served almost no request. */
    Duration leastTimeout() {
        return Duration.ofMillis(leastTimeout);
    }

    /** Adapts {@link #leastTimeout} to what an episode left untested. Returns whether its clients were too impatient. */
    boolean adaptTimeout(Set<Clause.Kind> gaps) {
        // The warm-up waits for writes, so it was not the episode that was too short, but the clients' timeout.
        boolean wasTooShort = gaps.contains(Clause.Kind.TOO_FEW_WRITES);
        leastTimeout = wasTooShort
                ? Math.min(MOST_RAISED_TIMEOUT, Math.max(FIRST_RAISED_TIMEOUT, 2 * leastTimeout))
                : Math.max(timeoutInFaults, leastTimeout * 9 / 10);
        return wasTooShort;
    }

    /** Returns whether a measurement with impatient clients has waited for its writes in vain. */
    boolean raiseTimeoutIfUnserved(RunResult measurement) {
        boolean isUnserved = measurement.scenario().workload().timeout().toMillis() < FIRST_RAISED_TIMEOUT
                && measurement.windows().stream()
                        .anyMatch(window -> window.toNanos() - window.fromNanos() >= IMPATIENT_WAIT.toNanos()
                                && window.recovery().stallNanos() > IMPATIENT_WAIT.toNanos() / 2);
        if (isUnserved) {
            timeoutInFaults = FIRST_RAISED_TIMEOUT;
            leastTimeout = FIRST_RAISED_TIMEOUT;
        }
        return isUnserved;
    }

    boolean failsOver() {
        return failsOver;
    }

    /** Forgets what was measured with another election timeout. */
    void expect(Duration election) {
        stalls.clear();
        add(Math.max(LEAST_FAILOVER, election.toMillis() * 3 / 2));
    }

    boolean hasMeasured() {
        return !stalls.isEmpty();
    }

    /** The traffic before and after an episode's faults. */
    Duration margin() {
        return Duration.ofMillis(margin);
    }

    /** @param changes when nodes began to lead; null if the store does not report that */
    void learn(RunResult result, @Nullable List<Long> changes) {
        Set<Clause.Kind> gaps = result.observations().untestedReasons().stream()
                .map(Clause::kind)
                .collect(Collectors.toSet());
        if (adaptTimeout(gaps)) {
            // Its stalls say nothing about the failover.
            return;
        }
        boolean hadTooLittle = result.cause() == Cause.INCONCLUSIVE
                && !gaps.contains(Clause.Kind.FAULT_NOT_VERIFIED)
                && !gaps.contains(Clause.Kind.IDLE_DURING_FAULTS);
        margin = hadTooLittle ? Math.min(MOST_MARGIN, margin * 2) : Math.max(LEAST_MARGIN, margin * 4 / 5);
        // A patient client would measure its own timeout, and a second fault the two together.
        if (result.windows().isEmpty() || result.scenario().workload().timeout().compareTo(failover()) > 0) {
            return;
        }
        Window first = result.windows().get(0);
        long end = result.windows().size() == 1
                ? first.toNanos()
                : Math.min(first.toNanos(), result.windows().get(1).fromNanos());
        Impact impact = Impact.of(first.fault());
        // A cut of single links may leave a leader that is neither replaced nor able to serve.
        boolean removesNode =
                impact.stopsNodes() || Set.of("isolate", "partition").contains(FaultKind.verbOf(first.fault()));
        // Two nodes need no majority if a service decides between them.
        boolean hasFailedOver = Elections.hasFailedOver(result);
        if (!removesNode
                || first.fault().contains("service.")
                || (first.left() == Window.Left.NO_MAJORITY
                        && !(hasFailedOver && result.scenario().nodes() == 2))) {
            return;
        }
        Long elected = changes == null
                ? null
                : changes.stream()
                        .filter(change -> hasFailedOver && first.fromNanos() < change && change <= end)
                        .map(change -> (change - first.fromNanos()) / 1_000_000)
                        .findFirst()
                        .orElse(0L);
        learn(first.recovery().stallNanos() / 1_000_000, (end - first.fromNanos()) / 1_000_000, elected);
    }

    /**
     * From the loss of a node, in milliseconds.
     *
     * @param elected the time until another node led; 0 if none did, and null if the store does not report that
     */
    void learn(long stall, long length, @Nullable Long elected) {
        if (elected != null && elected > stall + STATUS_LAG) {
            // The old leader went on acknowledging writes, so no stall has shown the failover.
            stalls.removeIf(earlier -> earlier < elected / 4);
            add(elected);
        } else if (stall < length) {
            if (stall >= LEAST_FAILOVER && (elected == null || elected > 0)) {
                add(stall);
            }
        } else if (length >= longest.toMillis() * 9 / 10) {
            failsOver = false;
        } else if (failsOver && length > 2 * failover().toMillis()) {
            // It takes longer than was assumed, or no episode would ever outlast it.
            add(length * 3 / 2);
        }
    }

    void add(long stall) {
        stalls.addLast(Math.min(stall, longest.toMillis()));
        if (stalls.size() > SAMPLES) {
            stalls.removeFirst();
        }
    }
}
