package dev.minos.scenario.internal.judge.service;

import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.WorkloadKind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long a lock may outlast its acquire.
 *
 * @param allowed what the workload and the store's declaration allow
 * @param conceivable what a store might need that does not declare its shortest TTL. Beyond {@code allowed} a run cannot pass,
 *     and beyond this it fails
 */
public record LockLease(Duration allowed, Duration conceivable) {
    public static final LockLease NONE = new LockLease(Duration.ZERO, Duration.ZERO);

    /** The shortest session of Consul. */
    private static final Duration LONGEST_MIN_TTL = Duration.ofSeconds(10);

    /** @param minTtl the store's shortest TTL; null if it declares none */
    static LockLease of(WorkloadKind kind, @Nullable Duration minTtl) {
        String text = kind.word().equals("lock") ? kind.settings().get("ttl") : null;
        if (text == null) {
            return NONE;
        }
        Duration ttl = Durations.parse(text);
        return minTtl == null
                ? new LockLease(lease(ttl, Duration.ZERO), lease(ttl, LONGEST_MIN_TTL))
                : new LockLease(lease(ttl, minTtl), lease(ttl, minTtl));
    }

    /**
     * Returns how long a lock with this TTL may last. A TTL is a lower bound, and a store may take as long again to
     * expire the key.
     */
    private static Duration lease(Duration ttl, Duration least) {
        return Collections.max(List.of(ttl, least)).multipliedBy(2);
    }
}
