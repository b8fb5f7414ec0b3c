package dev.minos.scenario;

import dev.minos.scenario.internal.file.FaultLineCheck;
import org.jspecify.annotations.Nullable;

/** What may be written where a fault is expected. */
public final class FaultLines {
    private FaultLines() {}

    /** One sentence about why the line is no fault, or null. */
    public static @Nullable String problem(String line) {
        return FaultLineCheck.problem(line);
    }
}
