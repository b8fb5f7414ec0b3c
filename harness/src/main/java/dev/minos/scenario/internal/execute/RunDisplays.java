package dev.minos.scenario.internal.execute;

import dev.minos.system.NodeStatus;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows a run while it executes: the progress line and the live view. */
public interface RunDisplays {
    /** Where the progress line gets the leader, the active faults and the summary of an endless run. */
    record ProgressSources(
            Supplier<Optional<NodeStatus>> leader,
            Supplier<@Nullable String> faults,
            Supplier<@Nullable String> soFar) {}

    Progress progress(ProgressSources sources);

    /** Returns whether there is a live view, which needs online verdicts for every mode. */
    boolean isWatched();

    void show(LiveRun run);
}
