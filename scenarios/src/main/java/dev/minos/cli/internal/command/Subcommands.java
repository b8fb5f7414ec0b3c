package dev.minos.cli.internal.command;

import dev.minos.cli.CheckCommand;
import dev.minos.cli.bench.BenchCommand;
import dev.minos.cli.cluster.ClusterCommand;
import dev.minos.cli.cluster.FaultCommand;
import dev.minos.cli.internal.run.ProbeCommand;
import dev.minos.cli.internal.run.ReplayCommand;
import dev.minos.cli.internal.run.RunCommand;
import dev.minos.cli.internal.run.ShrinkCommand;
import dev.minos.cli.kv.KvCommand;
import java.util.List;
import picocli.CommandLine;

/** The subcommands of {@code minos}, in the order of its help. */
public final class Subcommands {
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

    public static CommandLine addTo(CommandLine root) {
        ALL.forEach(root::addSubcommand);
        return root;
    }
}
