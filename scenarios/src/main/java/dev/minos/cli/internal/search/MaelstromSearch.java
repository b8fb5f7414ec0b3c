package dev.minos.cli.internal.search;

import dev.minos.cli.UsageException;
import dev.minos.cli.internal.run.MaelstromFlags;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.WorkloadSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** The clients of a search of a Maelstrom node program. */
final class MaelstromSearch {
    /** Maelstrom's programs keep no state on disk, and its network delivers a message at most once. */
    static final Map<FaultFamily, String> BEYOND_THE_CONTRACT = Map.of(
            FaultFamily.KILL, "a Maelstrom program need not survive it; name it with --faults",
            FaultFamily.DUPLICATE, "a Maelstrom program need not survive it; name it with --faults");

    private final List<String> options;

    /** @param options as {@code minos maelstrom} takes them */
    MaelstromSearch(List<String> options) {
        this.options = List.copyOf(options);
        // Finds wrong options before anything starts.
        flags(List.of()).options(line -> {});
    }

    /** The user's options override these. */
    MaelstromFlags flags(List<String> defaults) {
        MaelstromFlags flags = new MaelstromFlags();
        List<String> words = new ArrayList<>(defaults);
        words.addAll(options);
        try {
            new CommandLine(flags).setOverwrittenOptionsAllowed(true).parseArgs(words.toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            throw new UsageException(e.getMessage() + ".");
        }
        return flags;
    }

    WorkloadSource clients() {
        return (nodes, failover, choices) -> flags(List.of(
                        "--node-count=" + nodes,
                        "--rate=" + choices.between(100, 300),
                        "--concurrency=" + choices.any(List.of("2n", "4n")),
                        "--key-count=" + choices.any(List.of(1, 2, 4, 8))))
                .options(line -> {})
                .scenario(choices.seed());
    }
}
