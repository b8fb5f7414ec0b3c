package dev.minos.scenario.internal.execute.event;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.plan.Events;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Guesses the leader of a store that does not report one: a leader sends every write to every other node, so it sends
 * the most bytes. A wrong guess only aims a fault elsewhere. An instance belongs to one thread.
 */
final class TrafficWatch implements Events.Watch {
    private static final long SAMPLE_NANOS = Duration.ofMillis(60).toNanos();
    /** Less may be the probes that verify faults. */
    private static final long LEAST_BYTES = 200;

    private final Network network;
    private final List<String> nodes;
    private final LongSupplier clock;
    private final Map<String, Long> before;
    private long sampledNanos;

    TrafficWatch(Network network, List<String> nodes, LongSupplier clock) throws CannotInjectException {
        this.network = network;
        this.nodes = nodes;
        this.clock = clock;
        try {
            before = sent();
        } catch (UnsupportedOperationException e) {
            throw new CannotInjectException("this system reports no leader, and its traffic is not counted");
        }
        sampledNanos = clock.getAsLong();
    }

    private Map<String, Long> sent() {
        Map<String, Long> bytes = new HashMap<>();
        for (String from : nodes) {
            bytes.put(
                    from,
                    nodes.stream()
                            .filter(to -> !to.equals(from))
                            .mapToLong(to -> network.traffic(new Link(from, to)).bytes())
                            .sum());
        }
        return bytes;
    }

    @Override
    public @Nullable String await(Duration patience) {
        if (clock.getAsLong() - sampledNanos < SAMPLE_NANOS) {
            LockSupport.parkNanos(patience.toNanos());
            return null;
        }
        Map<String, Long> since = sent();
        before.forEach((node, bytes) -> since.merge(node, -bytes, Long::sum));
        sampledNanos = clock.getAsLong();
        String busiest = Collections.max(nodes, Comparator.comparingLong(node -> since.getOrDefault(node, 0L)));
        return nodes.size() == 1 || since.getOrDefault(busiest, 0L) >= LEAST_BYTES ? busiest : null;
    }

    @Override
    public void close() {}
}
