package dev.minos.cli.bench.targets;

import static dev.minos.cli.bench.targets.RunFigures.median;

import dev.minos.cli.bench.targets.Ratio.Target;
import dev.minos.fault.internal.support.Tools;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.shrink.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs built-in scenarios one after the other, and compares their figures with those of etcd or another build.
 * Instances are for one thread.
 */
public final class RunComparison {
    private static final String SEED = "1";

    private final Launcher own;
    private final Path directory;
    private final Consumer<String> progress;
    private final List<Ratio> ratios = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private @Nullable Run ownQuick;

    private record Run(RunFigures figures, double seconds, Path out) {
        double writes() {
            return figures.writeMillis().size();
        }
    }

    /** @param directory gets the runs */
    public RunComparison(Launcher own, Path directory, Consumer<String> progress) {
        this.own = own;
        this.directory = directory;
        this.progress = progress;
    }

    /** Runs the scenario {@code healthy} on our nodes and on etcd, which gets the load at which ours ran. */
    public void healthy(int rounds) throws IOException, InterruptedException {
        List<Run> ours = new ArrayList<>();
        List<Run> etcd = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ours.add(run(own, "this build", "healthy"));
            if (Tools.find("etcd").isPresent()) {
                Replay same = Replay.of(new RecordedRun(ours.get(round).out.resolve("latest")));
                Path file = Files.writeString(directory.resolve("healthy.yaml"), ScenarioYaml.text(same.scenario()));
                etcd.add(run(own, "etcd", file.toAbsolutePath().toString(), "--system", "etcd"));
            }
        }
        if (etcd.isEmpty()) {
            notes.add("There is no etcd on the PATH to compare 'healthy' with.");
        }
        Pair pair = new Pair(ours, "etcd", etcd);
        ratios.add(pair.ratio("healthy: acknowledged writes", "%,.0f", Run::writes, Target.NONE));
        ratios.add(pair.ratio(
                "healthy: median write", "%.1f ms", run -> median(run.figures.writeMillis()), Target.atMost(1.2)));
        ratios.add(pair.ratio(
                "healthy: median consistent read", "%.1f ms", run -> median(run.figures.readMillis()), Target.NONE));
    }

    /** Compares the suite {@code quick} with another build. Each build runs its own version of the suite. */
    public void quick(@Nullable Launcher other) throws IOException, InterruptedException {
        List<Run> theirs = List.of();
        if (other == null) {
            notes.add("Name another build with --against to compare 'quick' with.");
        } else {
            // A source tree is built at its first start, which is not to be timed.
            other.run(List.of("--version"), directory.resolve("version.log"));
            theirs = List.of(run(other, "the other build", "quick"));
        }
        ownQuick = run(own, "this build", "quick");
        Pair pair = new Pair(List.of(ownQuick), "other build", theirs);
        ratios.add(pair.ratio("quick: wall time", "%.1f s", Run::seconds, Target.atMost(1)));
        ratios.add(pair.ratio("quick: acknowledged writes", "%,.0f", Run::writes, Target.NONE));
    }

    /**
     * Measures the slowest restart under load in {@code kill-leader}, of which {@link #quick}, if it has run, is the
     * first round.
     *
     * @param loneSeconds the times of several starts of a single node
     */
    public void restart(List<Double> loneSeconds, int rounds) throws IOException, InterruptedException {
        List<Double> slowest = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            Run run = round == 0 && ownQuick != null ? ownQuick : run(own, "this build", "kill-leader");
            run.figures.restartSeconds().stream().max(Double::compare).ifPresent(slowest::add);
        }
        ratios.add(new Ratio(
                "kill-leader: slowest restart",
                "%.2f s",
                new Spread(slowest),
                "start of a single node",
                new Spread(loneSeconds),
                Target.atMost(2)));
    }

    /** Returns a Markdown table, followed by what a reader must know about it. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(Ratio.HEADER.lines().toList());
        ratios.forEach(ratio -> lines.add(ratio.row()));
        lines.addAll(notes);
        return lines;
    }

    private Run run(Launcher launcher, String subject, String scenario, String... more)
            throws IOException, InterruptedException {
        progress.accept("running " + Path.of(scenario).getFileName() + " with " + subject);
        Path out = Files.createTempDirectory(directory, "run").toAbsolutePath();
        List<String> arguments = new ArrayList<>(List.of("run", scenario, "--seed", SEED, "--out", out.toString()));
        arguments.addAll(List.of(more));
        Launcher.Exit exit = launcher.run(arguments, out.resolve("output.log"));
        if (exit.code() != 0) {
            notes.add(
                    "'" + scenario + "' with " + subject + " did not end as expected (exit code " + exit.code() + ").");
        }
        return new Run(RunFigures.below(out), exit.wallTime().toNanos() / 1e9, out);
    }

    private record Pair(List<Run> ours, String name, List<Run> reference) {
        Ratio ratio(String figure, String format, Function<Run, Double> of, Target target) {
            Spread theirs = new Spread(reference.stream().map(of).toList());
            return new Ratio(figure, format, new Spread(ours.stream().map(of).toList()), name, theirs, target);
        }
    }
}
