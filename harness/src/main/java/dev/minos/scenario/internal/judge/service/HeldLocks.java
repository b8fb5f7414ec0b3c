package dev.minos.scenario.internal.judge.service;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.promise.FencingPromise;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moments at which a store refused every lock, while each lock may have been held. No write can succeed then,
 * although the store serves. The class takes completions in the order of time, and belongs to one thread.
 */
final class HeldLocks {
    private static final long RESOLUTION_NANOS = Duration.ofMillis(100).toNanos();
    private static final long NEVER = -1;

    private final Map<String, Lock> locks = new HashMap<>();
    private final Set<Lock> refused = new HashSet<>();
    private final List<Refusal> refusals = new ArrayList<>();

    private static final class Lock {
        long grantedNanos = NEVER;
        /**
         * When the latest indeterminate acquire ended. It may take effect after later ones, and its client never
         * releases the lock.
         */
        long indeterminateNanos = NEVER;

        @Nullable
        Object token;

        long takenNanos() {
            return Math.max(grantedNanos, indeterminateNanos);
        }
    }

    /**
     * A moment, {@code nanos}, by which all locks had been refused. The oldest lock was taken at {@code takenNanos} at
     * the latest.
     *
     * @param firstNanos the first such moment since the last acknowledged write
     */
    record Refusal(long nanos, long takenNanos, long firstNanos) {
        /**
         * Returns whether the oldest lock may still have been within its lease. A fault extends the lease, because it
         * may cause an election, and a new leader renews the sessions that have not expired.
         */
        boolean isWithin(Duration lease, List<FaultSpan> faults) {
            // Acquires that keep timing out must not excuse a store that cannot write.
            long renewed = Math.min(takenNanos, firstNanos + lease.toNanos());
            for (FaultSpan fault : faults.stream()
                    .sorted(Comparator.comparingLong(FaultSpan::fromNanos))
                    .toList()) {
                if (fault.fromNanos() - renewed <= lease.toNanos()) {
                    renewed = Math.max(renewed, fault.toNanos());
                }
            }
            return nanos - renewed <= lease.toNanos();
        }
    }

    /** @param details null in a run without a history, where every write counts as an acquire of one lock */
    void completed(Completion write, @Nullable Operation details) {
        String key = details == null ? "" : String.valueOf(details.key());
        if (details == null || details.f().equals(FencingPromise.ACQUIRE)) {
            acquire(locks.computeIfAbsent(key, unused -> new Lock()), write, details == null ? null : details.result());
        } else if (write.isOk() && details.f().equals(FencingPromise.RELEASE)) {
            Lock lock = locks.get(key);
            if (lock != null && Objects.equals(lock.token, details.argument())) {
                lock.grantedNanos = NEVER;
            }
        }
    }

    private void acquire(Lock lock, Completion acquire, @Nullable Object token) {
        long now = acquire.completedNanos();
        if (acquire.isOk()) {
            lock.grantedNanos = now;
            lock.token = token;
        } else if (acquire.outcome() != Outcome.FAIL) {
            lock.indeterminateNanos = now;
        } else if (acquire.isServed() && lock.takenNanos() != NEVER) {
            refused.add(lock);
            boolean isDue = refusals.isEmpty()
                    || now - refusals.get(refusals.size() - 1).nanos() >= RESOLUTION_NANOS;
            if (isDue && refused.size() == locks.size()) {
                refusals.add(new Refusal(
                        now,
                        refused.stream().mapToLong(Lock::takenNanos).min().orElseThrow(),
                        refusals.isEmpty() ? now : refusals.get(0).nanos()));
                refused.clear();
            }
        }
    }

    /** Returns the refusals since the last acknowledged write. */
    List<Refusal> refusals() {
        return List.copyOf(refusals);
    }

    void writeAcknowledged() {
        refused.clear();
        refusals.clear();
    }
}
