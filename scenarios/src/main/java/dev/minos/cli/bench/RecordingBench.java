package dev.minos.cli.bench;

import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.execute.RecordedLoad;
import dev.minos.testbed.minos.MinosSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** What recording costs: the clients of a run beside a bare load generator, and the time that checking their history takes. */
record RecordingBench(Path below, RecordedLoad.Times times, PrintWriter out) {
    private static final int READS_PER_WRITE = 3;
    private static final int KEYS = 1000;
    private static final long SEED = 1;

    /** Measures on a new cluster, because the history must hold everything that was ever written under its keys. */
    void measure(int clients) throws IOException, InterruptedException {
        try (BenchDirectory directory = BenchDirectory.below(below);
                MinosSystem system = new MinosSystem(3, directory.path(), Map.of(), SEED)) {
            system.start(Duration.ofSeconds(60));
            measure(system, clients, directory.path());
        }
    }

    /**
     * Measures recorded clients, and the bare generator both before and after them, because a cluster that has run
     * longer is faster.
     */
    private void measure(MinosSystem system, int number, Path directory) throws IOException, InterruptedException {
        String leader = system.leader();
        if (leader == null) {
            throw new IOException("The cluster has lost its leader: " + system.states());
        }
        double before = bare(system, leader, number);
        RecordedLoad.Figures recorded = RecordedLoad.measure(
                system, leader, workload(number), times, directory.resolve("history-" + number + ".jsonl"), SEED);
        double bare = (before + bare(system, leader, number)) / 2;
        out.printf(
                Locale.ROOT,
                "%3d clients: %.0f op/s recorded, %.0f op/s by the bare generator (%.0f %%)%n",
                number,
                recorded.operationsPerSecond(),
                bare,
                100 * recorded.operationsPerSecond() / bare);
        out.printf(
                Locale.ROOT,
                "             checking %d operations took %.2f s, %.1f %% of the %.1f s in which"
                        + " they were recorded (%s)%n",
                recorded.operations(),
                seconds(recorded.checking()),
                100 * seconds(recorded.checking()) / seconds(recorded.recording()),
                seconds(recorded.recording()),
                String.join(", ", recorded.verdicts()));
        out.flush();
    }

    private double bare(MinosSystem system, String leader, int number) throws IOException, InterruptedException {
        return new BareLoad(system.httpOf(leader)).measure(number, READS_PER_WRITE, times.warmUp(), times.measured());
    }

    private static Workload workload(int number) {
        return ScenarioFile.workload("bench", """
                keys: %d
                timeout: 10s
                clients: [{count: %d, mix: {write: 1, consistent-read: %d}}]
                """.formatted(KEYS, number, READS_PER_WRITE));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
