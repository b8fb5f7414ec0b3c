package dev.minos.system.internal.spi;

import dev.minos.system.SystemUnderTest;
import java.time.Duration;

/** A system, such as a simulated one, that knows how long its nodes need to catch up. The final checks wait that long. */
public interface BoundedLag {
    Duration longestLag();

    static Duration of(SystemUnderTest system, Duration otherwise) {
        return ForwardingSystem.find(system, BoundedLag.class)
                .map(BoundedLag::longestLag)
                .orElse(otherwise);
    }
}
