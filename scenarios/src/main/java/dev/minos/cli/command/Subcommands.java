package dev.minos.cli.command;

import dev.minos.cli.bench.BenchCommand;
import dev.minos.cli.check.CheckCommand;
import dev.minos.cli.cluster.ClusterCommand;
import dev.minos.cli.cluster.FaultCommand;
import dev.minos.cli.kv.KvCommand;
import dev.minos.cli.run.MaelstromCommand;
import dev.minos.cli.run.ProbeCommand;
import dev.minos.cli.run.ReplayCommand;
import dev.minos.cli.run.RunCommand;
import dev.minos.cli.run.ShrinkCommand;
import dev.minos.cli.search.SearchCommand;
import dev.minos.kv.NodeMain;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The subcommands of {@code minos}. Picocli builds a command by reflection, which for all of them takes longer than most
 * commands run. So only the one that the arguments name is built.
 */
public final class Subcommands {
    private static final String HELP = "help";
    private static final String NODE = "node";
    private static final String KV = "kv";
    private static final String WARM_UP = "warm-up";

    /** In the order of the help. */
    private static final List<String> NAMES = List.of(
            "run",
            "search",
            "probe",
            "maelstrom",
            "check",
            "list",
            "init",
            "report",
            "serve",
            "replay",
            "shrink",
            NODE,
            KV,
            "cluster",
            "fault",
            "bench",
            WARM_UP);

    private Subcommands() {}

    /** Adds the subcommands that these arguments can reach. */
    public static CommandLine addTo(CommandLine root, List<String> arguments) {
        String first = arguments.isEmpty() ? "" : arguments.get(0);
        String second = arguments.size() < 2 ? "" : arguments.get(1);
        // The warm-up loads the classes of every command for the class archive.
        if (!NAMES.contains(first) || first.equals(WARM_UP) || second.equals(HELP) && first.equals(NODE)) {
            return addAllTo(root);
        }
        CommandLine kv = first.equals(KV) ? kvWithOnly(second) : null;
        return root.addSubcommand(first, kv == null ? withHelp(new CommandLine(type(first))) : kv);
    }

    /** Adds every subcommand with all its options: for help, suggestions, man pages and completion. */
    public static CommandLine addAllTo(CommandLine root) {
        for (String name : NAMES) {
            CommandLine command = new CommandLine(name.equals(NODE) ? NodeMain.class : type(name));
            command.setCommandName(name);
            root.addSubcommand(name, command);
        }
        CommandGroups.install(root);
        return withHelp(root);
    }

    /** A switch, so that the classes of the other commands are not loaded. */
    private static Class<?> type(String name) {
        return switch (name) {
            case "run" -> RunCommand.class;
            case "search" -> SearchCommand.class;
            case "probe" -> ProbeCommand.class;
            case "maelstrom" -> MaelstromCommand.class;
            case "check" -> CheckCommand.class;
            case "list" -> ListCommand.class;
            case "init" -> InitCommand.class;
            case "report" -> ReportCommand.class;
            case "serve" -> ServeCommand.class;
            case "replay" -> ReplayCommand.class;
            case "shrink" -> ShrinkCommand.class;
            case NODE -> NodeCommand.class;
            case KV -> KvCommand.class;
            case "cluster" -> ClusterCommand.class;
            case "fault" -> FaultCommand.class;
            case "bench" -> BenchCommand.class;
            case WARM_UP -> WarmUpCommand.class;
            default -> throw new IllegalArgumentException("no command " + name);
        };
    }

    /** Scripts call {@code kv} often, and it has many subcommands. Null if it has none of that name. */
    private static @Nullable CommandLine kvWithOnly(String name) {
        for (Class<?> type : KvCommand.class.getAnnotation(Command.class).subcommands()) {
            if (type.getAnnotation(Command.class).name().equals(name)) {
                return new CommandLine(CommandSpec.create().name(KV)).addSubcommand(withHelp(new CommandLine(type)));
            }
        }
        return null;
    }

    private static CommandLine withHelp(CommandLine command) {
        if (!command.getSubcommands().isEmpty()) {
            command.getSubcommands().values().forEach(Subcommands::withHelp);
            command.addSubcommand(HELP, new HelpCommand());
        }
        return command;
    }
}
