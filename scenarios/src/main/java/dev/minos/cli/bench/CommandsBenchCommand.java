package dev.minos.cli.bench;

import dev.minos.cli.bench.targets.CommandTimes;
import dev.minos.cli.bench.targets.Launcher;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.testbed.minos.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench commands}. */
@Command(
        name = "commands",
        description =
                "Time check, kv get and --version as whole processes, beside an empty Java program and Porcupine.")
public final class CommandsBenchCommand extends Subcommand {
    @Option(
            names = "--porcupine",
            paramLabel = "FILE",
            description = "Porcupine's compiled test program, in the directory that has its test_data.")
    private @Nullable Path porcupine;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "A linearizable history whose check is timed too. Repeatable; needs --peer.")
    private List<Path> histories = new ArrayList<>();

    @Option(
            names = "--peer",
            paramLabel = "PROGRAM",
            description = "Another checker, which takes one such file as its argument and exits with 0.")
    private @Nullable Path peer;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of runs of each command. Default: ${DEFAULT-VALUE}.")
    private int rounds = 15;

    @Option(
            names = "--below",
            paramLabel = "DIR",
            description = "Directory for temporary data. Default: the current one.")
    private Path below = Path.of(".");

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1) {
            throw new UsageException("--rounds expects at least 1.");
        }
        OptionValues.requireDirectory(below);
        requireProgram("--porcupine", porcupine);
        requireProgram("--peer", peer);
        if (histories.isEmpty() != (peer == null)) {
            throw new UsageException("--history and --peer need each other.");
        }
        for (Path history : histories) {
            if (!Files.isRegularFile(history)) {
                throw new UsageException("--history: there is no file " + history + ".");
            }
        }
        if (porcupine != null && !Files.isDirectory(CommandTimes.etcdLogs(porcupine))) {
            throw new UsageException("--porcupine: there is no directory " + CommandTimes.etcdLogs(porcupine) + ".");
        }
        String installation = System.getProperty("minos.installation");
        if (installation == null) {
            throw new UsageException("This benchmark times the minos script too, so start it with that script.");
        }
        try (BenchDirectory directory = BenchDirectory.below(below);
                MinosCluster node = new MinosCluster(1, directory.path().toAbsolutePath(), new byte[0])) {
            node.start();
            CommandTimes times = new CommandTimes(Launcher.in(Path.of(installation)), directory.path());
            if (peer != null) {
                times.compare(histories, peer);
            }
            times.measure(NodeCommandLine.text(node.httpOf(node.nodes().get(0))), porcupine, rounds)
                    .forEach(spec.commandLine().getOut()::println);
        }
        return ExitCode.AS_EXPECTED;
    }

    private static void requireProgram(String option, @Nullable Path file) {
        if (file != null && !(Files.isRegularFile(file) && Files.isExecutable(file))) {
            throw new UsageException(option + ": " + file + " is not a program.");
        }
    }
}
