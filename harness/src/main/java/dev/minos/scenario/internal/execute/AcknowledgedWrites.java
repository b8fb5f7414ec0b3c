package dev.minos.scenario.internal.execute;

import dev.minos.history.RecordedEvent;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.describe.promise.WatchPromise;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Counts the writes that were both invoked and acknowledged since the last reset. A write that was already in flight
 * does not show that the cluster works under a new fault. The class is thread-safe.
 */
final class AcknowledgedWrites implements Consumer<RecordedEvent> {
    /** The processes whose open operation is a write that was invoked since the reset. */
    private final Set<Integer> writing = new HashSet<>();

    /** The processes whose open operation is a write, including writes invoked before the reset. */
    private final Set<Integer> inFlight = new HashSet<>();

    private final WorkloadKind kind;
    private long total;
    private long count;

    AcknowledgedWrites(WorkloadKind kind) {
        this.kind = kind;
    }

    @Override
    public void accept(RecordedEvent event) {
        if (TrafficKinds.isWrite(
                kind, event.f(), event.mode(), event.type() == RecordedEvent.Type.INVOKED ? event.value() : null)) {
            write(event);
        }
    }

    boolean isWrite(Invocation operation) {
        return !operation.f().equals(WatchPromise.WATCH)
                && TrafficKinds.isWrite(kind, operation.f(), operation.mode(), operation.argument());
    }

    private synchronized void write(RecordedEvent event) {
        if (event.type() == RecordedEvent.Type.INVOKED) {
            writing.add(event.process());
            inFlight.add(event.process());
        } else {
            boolean isOk = event.type() == RecordedEvent.Type.OK;
            count += writing.remove(event.process()) && isOk ? 1 : 0;
            total += inFlight.remove(event.process()) && isOk ? 1 : 0;
        }
    }

    /**
     * Returns a count from now on that no reset affects. It is a lower bound: it assumes that the writes in flight
     * succeed.
     */
    synchronized LongSupplier fromNow() {
        long before = total + inFlight.size();
        return () -> Math.max(0, total() - before);
    }

    private synchronized long total() {
        return total;
    }

    synchronized void reset() {
        writing.clear();
        count = 0;
    }

    synchronized long count() {
        return count;
    }
}
