package dev.minos.cli.bench;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code minos bench}. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Run benchmarks (docs/evidence/benchmarks.md).",
        subcommands = {
            CommandsBenchCommand.class,
            KvBenchCommand.class,
            NetworkBenchCommand.class,
            TestbedBenchCommand.class
        })
public final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name a benchmark: commands, kv, network or testbed.");
    }
}
