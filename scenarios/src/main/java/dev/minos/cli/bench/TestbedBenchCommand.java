package dev.minos.cli.bench;

import dev.minos.cli.bench.targets.Launcher;
import dev.minos.cli.bench.targets.RunComparison;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.internal.execute.RecordedLoad;
import dev.minos.testbed.minos.Build;
import dev.minos.testbed.minos.NodeCommandLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench testbed}. */
@Command(
        name = "testbed",
        description = "Measure the testbed itself. Compares the scenario 'healthy' with etcd, the"
                + " suite 'quick' with another build, a restart with the start of a single node,"
                + " and recording with a bare load generator.")
public final class TestbedBenchCommand extends Subcommand {
    private static final List<String> PARTS = List.of("healthy", "quick", "restart", "recording");
    private static final List<String> RECORDING_OPTIONS = List.of("--clients", "--time", "--warm-up");
    private static final int LONE_STARTS = 3;

    @Option(
            names = "--parts",
            paramLabel = "healthy,quick,restart,recording",
            split = ",",
            hideParamSyntax = true,
            description = "Parts to measure. Default: all; only recording if --clients, --time or --warm-up is given"
                    + " without --against.")
    private List<String> parts = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of runs for healthy and restart. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--against",
            paramLabel = "DIR",
            description = "Source tree or unpacked distribution of the build to compare 'quick' with.")
    private @Nullable Path against;

    @Option(
            names = "--clients",
            paramLabel = "16,64",
            split = ",",
            hideParamSyntax = true,
            defaultValue = "16,64",
            description = "Numbers of closed-loop clients for recording. Default: ${DEFAULT-VALUE}.")
    private List<Integer> clients = List.of(16, 64);

    @Option(
            names = "--time",
            paramLabel = "10s",
            description = "Measured time of each recording figure. Default: ${DEFAULT-VALUE}.")
    private String time = "10s";

    @Option(
            names = "--warm-up",
            paramLabel = "5s",
            description = "Warm-up before each recording figure. Default: ${DEFAULT-VALUE}.")
    private String warmUp = "5s";

    @Option(
            names = "--below",
            paramLabel = "DIR",
            description = "Directory for the nodes' temporary data. Default: the current one.")
    private Path below = Path.of(".");

    @Override
    public Integer call() throws IOException, InterruptedException {
        RecordedLoad.Times times = new RecordedLoad.Times(
                OptionValues.duration("--warm-up", warmUp, "3s"), OptionValues.duration("--time", time, "3s"));
        KvBenchCommand.requireClients(clients);
        if (rounds < 1) {
            throw new UsageException("--rounds expects at least 1.");
        }
        OptionValues.requireDirectory(below);
        List<String> chosen = chosenParts();
        if (against != null && !chosen.contains("quick")) {
            throw new UsageException("--against applies to the part quick, which --parts omits.");
        }
        Launcher other = against == null ? null : Launcher.in(against);
        if (chosen.stream().anyMatch(part -> !part.equals("recording"))) {
            compareRuns(chosen, other);
        }
        if (chosen.contains("recording")) {
            RecordingBench recording =
                    new RecordingBench(below, times, spec.commandLine().getOut());
            for (int number : clients) {
                recording.measure(number);
            }
        }
        return ExitCode.AS_EXPECTED;
    }

    private List<String> chosenParts() {
        boolean onlyRecording = parts.isEmpty()
                && against == null
                && RECORDING_OPTIONS.stream().anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
        return onlyRecording ? List.of("recording") : OptionValues.someOf("--parts", parts, PARTS, part -> part);
    }

    private void compareRuns(List<String> chosen, @Nullable Launcher other) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Launcher own = Launcher.own(spec.root().userObject().getClass().getName());
        try (BenchDirectory directory = BenchDirectory.below(below)) {
            RunComparison comparison = new RunComparison(own, directory.path(), step -> {
                err.println(step);
                err.flush();
            });
            if (chosen.contains("healthy")) {
                comparison.healthy(rounds);
            }
            if (chosen.contains("quick")) {
                comparison.quick(other);
            }
            if (chosen.contains("restart")) {
                comparison.restart(loneStarts(directory.path()), rounds);
            }
            comparison.lines().forEach(out::println);
            out.flush();
        }
    }

    /**
     * Returns the seconds from the launch of a node without peers, with the JVM flags of a run's nodes, until it is
     * ready.
     */
    private static List<Double> loneStarts(Path directory) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < LONE_STARTS; i++) {
            Path home = directory.resolve("lone-" + i).toAbsolutePath();
            try (MinosCluster lone = new MinosCluster(1, home, new byte[0], NodeCommandLine.jvm(Build.own()))) {
                seconds.add(lone.start().toNanos() / 1e9);
            }
        }
        return seconds;
    }
}
