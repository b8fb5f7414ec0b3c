package dev.minos.scenario.internal.describe.state;

import dev.minos.scenario.WorkloadState;
import org.jspecify.annotations.Nullable;

/** A state whose reads can show that a client went back in time, which refutes sequential consistency. */
public interface OrderedState extends WorkloadState {
    /**
     * Returns whether no order of the writes lets a read of the key return {@code later} after one has returned
     * {@code earlier}.
     */
    boolean goesBack(String key, @Nullable Object earlier, @Nullable Object later);
}
