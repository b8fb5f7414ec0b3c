package dev.minos.cli;

import dev.minos.cli.bench.BenchCommand;
import dev.minos.cli.cluster.ClusterCommand;
import dev.minos.cli.cluster.FaultCommand;
import dev.minos.cli.kv.KvCommand;
import java.util.List;
import picocli.CommandLine;

/** The subcommands of {@code minos}, in the order of its help. */
final class Subcommands {
    private static final List<Class<?>> ALL = List.of(
            RunCommand.class,
            ProbeCommand.class,
            CheckCommand.class,
            ListCommand.class,
            ReportCommand.class,
            ServeCommand.class,
            ReplayCommand.class,
            ShrinkCommand.class,
            NodeCommand.class,
            KvCommand.class,
            ClusterCommand.class,
            FaultCommand.class,
            BenchCommand.class,
            WarmUpCommand.class);

    private Subcommands() {}

    static CommandLine addTo(CommandLine root) {
        ALL.forEach(root::addSubcommand);
        return root;
    }
}
