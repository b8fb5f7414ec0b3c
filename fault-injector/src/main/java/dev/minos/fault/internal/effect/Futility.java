package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.ClockFault;
import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Faults that are not worth drawing for a running cluster. */
public final class Futility {
    private Futility() {}

    /** Why the cluster cannot have the fault, or its nodes would not notice it; null if neither is known. */
    public static @Nullable String of(Fault fault, Cluster running) {
        String obstacle = fault.obstacle(running);
        if (obstacle != null || !(fault instanceof ClockFault)) {
            return obstacle;
        }
        try {
            return fault.on(running) instanceof ClockEffect clocks && clocks.isBypassed()
                    ? "the nodes do not take their time from libfaketime (Go programs never do)"
                    : null;
        } catch (IOException | CannotInjectException unknown) {
            // The injection will tell.
            return null;
        }
    }
}
