package dev.minos.scenario.internal.describe.workload;

import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.system.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Sends some reads to the write-once keys that were written last before a fault began or ended. A later fault may
 * repair a node that has lost them, such as by a snapshot, and the final reads would then show nothing. The class is
 * thread-safe.
 */
final class KeysAtRisk {
    private static final int KEPT = 8;

    private final LongSupplier disturbedNanos;
    private final Deque<String> recent = new ArrayDeque<>();
    private List<String> atRisk = List.of();
    private long seenNanos = -1;

    /** The keys at risk that have yet to be read, by node and mode. */
    private final Map<String, Deque<String>> unread = new HashMap<>();

    /** @param disturbedNanos when a fault last began or ended; -1 if none has */
    KeysAtRisk(LongSupplier disturbedNanos) {
        this.disturbedNanos = disturbedNanos;
    }

    /** Returns the request or, for one read in four while keys are unread, a read of the newest of those. */
    synchronized Request divert(Request request, String node, SplittableRandom random) {
        long nanos = disturbedNanos.getAsLong();
        if (nanos != seenNanos) {
            seenNanos = nanos;
            atRisk = List.copyOf(recent);
            unread.clear();
        }
        return request instanceof Request.Read read && !unread(node, read).isEmpty() && random.nextInt(4) == 0
                ? new Request.Read(unread(node, read).getFirst(), read.mode())
                : request;
    }

    synchronized void succeeded(Request request, String node) {
        if (request instanceof Request.Read read) {
            unread(node, read).remove(read.key());
        } else if (WriteOnceKeys.includes(request.key())) {
            recent.addFirst(request.key());
            if (recent.size() > KEPT) {
                recent.removeLast();
            }
        }
    }

    private Deque<String> unread(String node, Request.Read read) {
        return unread.computeIfAbsent(node + " " + read.mode(), first -> new ArrayDeque<>(atRisk));
    }
}
