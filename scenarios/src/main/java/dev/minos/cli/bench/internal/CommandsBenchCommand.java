package dev.minos.cli.bench.internal;

import dev.minos.cli.ExitCode;
import dev.minos.cli.UsageException;
import dev.minos.cli.bench.internal.targets.CommandTimes;
import dev.minos.cli.bench.internal.targets.Launcher;
import dev.minos.cli.internal.support.OptionValues;
import dev.minos.cli.internal.support.Subcommand;
import dev.minos.system.internal.minos.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        if (porcupine != null && !(Files.isRegularFile(porcupine) && Files.isExecutable(porcupine))) {
            throw new UsageException("--porcupine: " + porcupine + " is not a program.");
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
            new CommandTimes(Launcher.in(Path.of(installation)), directory.path())
                    .measure(NodeCommandLine.text(node.httpOf(node.nodes().get(0))), porcupine, rounds)
                    .forEach(spec.commandLine().getOut()::println);
        }
        return ExitCode.AS_EXPECTED;
    }
}
