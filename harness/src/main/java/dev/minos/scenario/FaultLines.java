package dev.minos.scenario;

import dev.minos.scenario.internal.file.FaultLineCheck;
import org.jspecify.annotations.Nullable;

/** What may be written where a fault is expected. */
public final class FaultLines {
    private FaultLines() {}

    /** Why the line is not a valid fault, in one sentence; or null. */
    public static @Nullable String problem(String line) {
        return FaultLineCheck.problem(line);
    }

    /** The same for a line that can never apply to the nodes {@code n1} to {@code nN}. */
    public static @Nullable String problem(String line, int nodes) {
        return FaultLineCheck.problem(line, nodes);
    }
}
