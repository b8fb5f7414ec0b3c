package dev.minos.scenario.internal.run;

import dev.minos.history.Operation;
import dev.minos.history.RecordedEvent;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the writes that were both invoked and acknowledged since the last reset. A write that was already in flight
 * does not show that the cluster works under a new fault. Safe for use by many threads.
 */
final class AcknowledgedWrites implements Consumer<RecordedEvent> {
    /** The processes whose open operation is a write that was invoked since the reset. */
    private final Set<Integer> writing = new HashSet<>();

    private long count;

    @Override
    public void accept(RecordedEvent event) {
        if (event.mode() == null && !event.f().equals(Operation.READ)) {
            write(event);
        }
    }

    private synchronized void write(RecordedEvent event) {
        if (event.type() == RecordedEvent.Type.INVOKED) {
            writing.add(event.process());
        } else if (writing.remove(event.process()) && event.type() == RecordedEvent.Type.OK) {
            count++;
        }
    }

    synchronized void reset() {
        writing.clear();
        count = 0;
    }

    synchronized long count() {
        return count;
    }
}
