package dev.minos.scenario.internal.execute.reach;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.promise.FencingPromise;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the keys that take no write while others do, such as those of one shard. The class is thread-safe.
 *
 * <p>A key may simply not have been chosen while it could be served, so only failures are evidence. One counts if its
 * node has served another write since the last, which rules out elections and nodes that are cut off. Every node that
 * serves writes must have failed the key, since the others may leave it to that one.
 */
public final class KeyOutages {
    private static final int LEAST_FAILURES = 8;
    private static final long GRAIN_NANOS = Duration.ofMillis(50).toNanos();

    private final LongSupplier clock;
    private final Predicate<Invocation> isWrite;
    /** The times at which writes of each node's clients were acknowledged: the last in each {@link #GRAIN_NANOS}. */
    private final Map<String, NavigableSet<Long>> served = new HashMap<>();
    /** The outages that have not ended, by key. */
    private final Map<String, Outage> ongoing = new HashMap<>();

    private final List<Outage> ended = new ArrayList<>();

    public KeyOutages(LongSupplier clock, Predicate<Invocation> isWrite) {
        this.clock = clock;
        this.isWrite = isWrite;
    }

    /** Records that an operation of the client of the node {@code home} has just completed. */
    public synchronized void completed(Invocation operation, String home, Reply reply) {
        if (operation.key() == null || !isWrite.test(operation) || Sends.isWithheld(reply.outcome(), reply.error())) {
            return;
        }
        String key = String.valueOf(operation.key());
        long now = clock.getAsLong();
        NavigableSet<Long> own = served.computeIfAbsent(home, first -> new TreeSet<>());
        if (reply.outcome() == Outcome.OK) {
            own.tailSet(now - now % GRAIN_NANOS).clear();
            own.add(now);
        }
        // A lock that is refused because it is held is being served.
        if (reply.outcome() == Outcome.OK || (reply.decided() && operation.f().equals(FencingPromise.ACQUIRE))) {
            Outage outage = ongoing.remove(key);
            if (outage != null && outage.failures.size() >= LEAST_FAILURES) {
                ended.add(outage);
            }
        } else if (!reply.decided() && !own.isEmpty() && !WriteOnceKeys.includes(key)) {
            Outage outage = ongoing.computeIfAbsent(key, Outage::new);
            Long before = outage.latest.put(home, now);
            if (before == null || before < own.last()) {
                outage.failures.put(now, home);
            }
        }
    }

    /** Returns all outages. No client may be running any more. */
    public synchronized List<Liveness.KeyOutage> all() {
        return Stream.<Liveness.KeyOutage>concat(ended.stream(), ongoing.values().stream())
                .toList();
    }

    private final class Outage implements Liveness.KeyOutage {
        private final String key;
        /** The nodes of the failures that count, by time. */
        private final NavigableMap<Long, String> failures = new TreeMap<>();
        /** When each node failed the key last. */
        private final Map<String, Long> latest = new HashMap<>();

        Outage(String key) {
            this.key = key;
        }

        @Override
        public String key() {
            return key;
        }

        @Override
        public LongSummaryStatistics proof(long fromNanos, long toNanos) {
            SortedMap<Long, String> within = failures.subMap(fromNanos, toNanos);
            if (within.size() < LEAST_FAILURES) {
                return new LongSummaryStatistics();
            }
            // A node may have taken the key over since its first failures.
            long middle = (within.firstKey() + within.lastKey()) / 2;
            boolean isEverywhere = served.entrySet().stream()
                    .allMatch(node ->
                            node.getValue().subSet(middle, within.lastKey()).isEmpty()
                                    || within.tailMap(middle).containsValue(node.getKey()));
            return within.keySet().stream()
                    .filter(nanos -> isEverywhere)
                    .mapToLong(nanos -> nanos)
                    .summaryStatistics();
        }
    }
}
