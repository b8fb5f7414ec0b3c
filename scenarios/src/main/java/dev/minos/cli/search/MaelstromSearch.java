package dev.minos.cli.search;

import dev.minos.cli.run.MaelstromFlags;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.generate.Workloads;
import dev.minos.testbed.maelstrom.MaelstromOptions;
import dev.minos.testbed.maelstrom.Settings;
import dev.minos.testbed.maelstrom.Task;
import java.time.Duration;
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
    private final Task task;

    /** @param options as {@code minos maelstrom} takes them */
    MaelstromSearch(List<String> options) {
        this.options = List.copyOf(options);
        // Finds wrong options before anything starts.
        Settings settings = flags(List.of()).options(line -> {}).settings();
        if (!settings.limits().bounds().isEmpty() || settings.rate() == 0) {
            throw new UsageException("--limit, --challenge and --rate 0 are for 'minos maelstrom', not for a search.");
        }
        this.task = settings.task();
    }

    /** Returns Maelstrom's flags with these defaults, which the user's options override. */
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
        return (nodes, failover, choices) -> {
            List<String> drawn = new ArrayList<>(List.of(
                    "--node-count=" + nodes,
                    "--rate=" + rate(choices),
                    "--concurrency=" + choices.any(List.of("2n", "4n")),
                    "--key-count=" + choices.any(List.of(1, 2, 4, 8))));
            if (task == Task.BROADCAST) {
                drawn.add("--topology=" + choices.any(List.of("grid", "line", "tree", "total")));
            }
            MaelstromOptions episode = flags(drawn).options(line -> {});
            Scenario scenario =
                    (task.isOfASet() || isCounter() ? episode.with(ending(choices)) : episode).scenario(choices.seed());
            if (!scenario.workload().kind().takesFreshKeys()) {
                return scenario;
            }
            // The faults of a generated scenario wait for the first writes, and so for the first election.
            Scenario store = ScenarioBuilder.of(scenario, draft -> {
                draft.description = Workloads.DESCRIPTION;
                draft.generated = true;
            });
            // A share of requests that must be served is meant with Maelstrom's timeout.
            return episode.settings().availability() > 0
                    ? store
                    : Workloads.withTimeout(store, timeout(episode, failover, choices));
        };
    }

    /**
     * Draws the clients' timeout. Programs time their own retries and errors for clients that wait a second, so only
     * some episodes have less, and only to keep sending during a failover. As in Maelstrom, a request has time for ten
     * messages, up to 10 s.
     */
    private static Duration timeout(MaelstromOptions episode, long failover, Choices choices) {
        long drawn = Workloads.timeout(failover, choices).toMillis();
        boolean mayBeShort = drawn < failover && choices.any(List.of(true, false));
        long least = Math.max(mayBeShort ? 0 : 1_000, 10 * episode.latency().toMillis());
        return Duration.ofMillis(Math.max(drawn, Math.min(10_000, least)));
    }

    /**
     * Draws the rate of requests. Races need requests that overlap. A set grows with the rate, until a correct program
     * cannot keep up.
     */
    private long rate(Choices choices) {
        return switch (task) {
            case BROADCAST, G_SET -> choices.between(60, 150);
            case G_COUNTER, PN_COUNTER -> choices.any(List.of(100, 300, 1000));
            case UNIQUE_IDS -> choices.any(List.of(300, 2000, 10_000));
            default -> choices.between(100, 300);
        };
    }

    private Settings.Ending ending(Choices choices) {
        // Adds after the faults hide a program that repeats a lost message only when it next has something to send.
        long addFor = choices.any(List.of(0L, choices.between(600, 1200)));
        // Each read of seq-kv makes the next one fresher, so a stale counter shows best after a silent wait.
        boolean isSilent = isCounter() && choices.any(List.of(true, false, false, false, false));
        return new Settings.Ending(Duration.ofMillis(addFor), !isSilent);
    }

    private boolean isCounter() {
        return task == Task.G_COUNTER || task == Task.PN_COUNTER;
    }
}
