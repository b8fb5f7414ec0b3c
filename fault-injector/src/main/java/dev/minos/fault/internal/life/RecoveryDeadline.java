package dev.minos.fault.internal.life;

import dev.minos.fault.Effect;
import dev.minos.fault.internal.support.Waiting;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The time that a cluster has to recover from its latest fault. Healing, recovery and the final checks all draw on it, so
 * that their waits do not add up. Safe for use by many threads.
 */
public final class RecoveryDeadline {
    private final Duration limit;
    private final Duration start;
    private final Set<Effect> active = new HashSet<>();
    private Duration spent = Duration.ZERO;

    /** Counts the injections and healings. A wait that spans one says nothing about the cluster after it. */
    private int changes;

    private boolean hasExpiredAmidFaults;
    private boolean isMissed;
    private volatile UsableTime usable = UsableTime.ALL;
    private volatile BooleanSupplier isOverBudget = () -> false;

    /** An effect that waits for nodes. */
    public interface Shared {
        void share(RecoveryDeadline deadline);
    }

    /** The deadline outside a run. On a busy machine, a JVM can need more than 30 s to start. */
    public RecoveryDeadline() {
        this(Duration.ofSeconds(60), Duration.ZERO);
    }

    /** @param start the time that the nodes need to start, which healing gets in addition */
    public RecoveryDeadline(Duration recovery, Duration start) {
        this.limit = recovery.plus(start);
        this.start = start;
    }

    /** Sets the condition that ends the run's time for faults. It never shortens the time to recover. */
    public void limitFaults(BooleanSupplier isOver) {
        isOverBudget = isOver;
    }

    /** From now on, waits make up for the time that the machine loses. */
    public void allowFor(UsableTime machine) {
        usable = machine;
    }

    public boolean isOverBudget() {
        return isOverBudget.getAsBoolean();
    }

    synchronized void injecting(Effect fault) {
        active.add(fault);
        hasExpiredAmidFaults = false;
        renew();
    }

    synchronized void healed(Effect fault) {
        active.remove(fault);
        renew();
    }

    /** Gives the cluster its whole time again, unless it has missed the deadline. */
    private void renew() {
        changes++;
        spent = isMissed ? spent : Duration.ZERO;
    }

    /** Whether the cluster has used up its time while no other fault stood in its way. */
    public synchronized boolean isMissed() {
        return isMissed;
    }

    /** The part of the time to recover that healing has used. */
    public synchronized Duration spent() {
        return spent.compareTo(start) < 0 ? Duration.ZERO : spent.minus(start);
    }

    public synchronized boolean hasFaultsBeside(Effect fault) {
        return active.size() > (active.contains(fault) ? 1 : 0);
    }

    public boolean await(Effect fault, BooleanSupplier condition) {
        return await(fault, condition, limit);
    }

    /**
     * Waits for the time that is left, and tests the condition at least once. While other faults are active, the time
     * is not charged to the cluster, but only one such wait runs out for each injection.
     *
     * @param patience the time for a step that has a limit of its own, such as an operation of the store
     */
    public boolean await(Effect fault, BooleanSupplier condition, Duration patience) {
        long begun = System.nanoTime();
        int changesBefore;
        boolean isAlone;
        Duration spentBefore;
        long leftNanos;
        synchronized (this) {
            changesBefore = changes;
            isAlone = !hasFaultsBeside(fault);
            spentBefore = spent;
            leftNanos = isMissed || (!isAlone && hasExpiredAmidFaults)
                    ? 0
                    : Math.max(limit.toNanos(), patience.toNanos()) - spent.toNanos();
        }
        boolean holds = leftNanos <= 0
                ? condition.getAsBoolean()
                : waitFor(condition, Duration.ofNanos(Math.min(leftNanos, patience.toNanos())));
        Duration waited = Duration.ofNanos(System.nanoTime() - begun);
        synchronized (this) {
            Duration total = spentBefore.plus(holds ? usable.ofLast(waited) : waited);
            boolean hasExpired = !holds && total.plus(start).compareTo(limit) >= 0;
            if (!isAlone || changes != changesBefore) {
                hasExpiredAmidFaults |= hasExpired;
            } else if (!holds || active.isEmpty()) {
                // Each step that succeeds within a fault, such as a node of a rolling restart, has the whole time.
                spent = hasExpired ? limit : total;
                isMissed |= hasExpired;
            }
        }
        return holds;
    }

    private boolean waitFor(BooleanSupplier condition, Duration patience) {
        long begun = System.nanoTime();
        Duration left = patience;
        while (!Waiting.until(condition, left)) {
            left = usable.left(Duration.ofNanos(System.nanoTime() - begun), patience);
            if (left.compareTo(Duration.ZERO) <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
        }
        return true;
    }
}
