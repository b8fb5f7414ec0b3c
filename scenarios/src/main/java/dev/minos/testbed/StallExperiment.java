package dev.minos.testbed;

import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.SuiteRun;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a stall behind proxies recurs in network namespaces. Through a proxy, {@code connect} succeeds and
 * TCP's keepalive gets its responses, so a correct store may wait for a peer that is cut off. The scenario runs again in
 * a process of its own, because a JVM cannot enter namespaces. The class is thread-safe.
 */
final class StallExperiment {
    private static final String DOUBT = "Minos' proxies hide a lost peer from TCP's keepalive and from connect, and ";

    /** True once the store has stalled without proxies. Its further stalls then count without a repetition. */
    private volatile boolean hasRecurred;

    /** Returns why the run's stall need not be the store's, as a clause; null if it is. */
    @Nullable
    String doubt(RunDirectory run, BooleanSupplier stopped) throws IOException {
        if (hasRecurred) {
            return null;
        }
        String obstacle = NamespaceTestbed.obstacle();
        if (obstacle != null) {
            return DOUBT + "the run cannot be repeated in namespaces (" + obstacle + ")";
        }
        Path again = Files.createDirectories(run.path().resolve(".namespaces"));
        try {
            List<String> directories = List.of(
                    run.path().toAbsolutePath().toString(),
                    again.toAbsolutePath().toString());
            NamespaceTestbed.runSilently(StallExperiment.class, directories, stopped);
            return doubt(new RecordedRun(again).stored());
        } finally {
            RunDirectory.delete(again);
        }
    }

    private @Nullable String doubt(RunVerdict repeated) {
        if (repeated.notes().clauses(Effect.STORE_FAILED).stream().anyMatch(one -> one.kind() == Clause.Kind.STALL)) {
            hasRecurred = true;
            return null;
        }
        if (repeated.modes().isEmpty()) {
            return DOUBT + "the repetition in namespaces failed ("
                    + repeated.sentence().lines().findFirst().orElse("") + ")";
        }
        return DOUBT + "the stall did not recur in namespaces; add 'network: namespace' to the system file";
    }

    /** Runs the scenario of the first directory again, in the second. The caller reads the verdict there. */
    public static void main(String[] directories) throws IOException, InterruptedException {
        RunDirectory run = new RunDirectory(Path.of(directories[0]));
        long seed = RunInfo.read(run.path()).seedNumber();
        Scenario scenario = ScenarioFile.readRecorded(run.scenario());
        Clusters clusters = new Clusters(Places.ofRun(run, ComposeChoice.NONE), seed, Links.PACKETS, null);
        Console nowhere = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(seed, null, "", clusters, nowhere);
        Suite suite = new Suite(scenario.name(), scenario.description(), List.of(scenario));
        new SuiteRun(
                        suite,
                        scenario.generated() ? setup.withDrawnFaults() : setup,
                        new RunDirectory(Path.of(directories[1])),
                        ended -> {})
                .run();
        System.exit(0);
    }
}
