package dev.minos.cli.command;

import dev.minos.cli.support.UsageException;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code help} below every command that has subcommands. Picocli's own goes only one level down. */
@Command(name = "help", mixinStandardHelpOptions = true, description = "Show the help of a command.")
final class HelpCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "COMMAND", description = "A command and its subcommands, such as 'kv lease grant'.")
    private List<String> names = new ArrayList<>();

    @Override
    public void run() {
        CommandLine command = spec.commandLine().getParent();
        for (String name : names) {
            command = subcommand(command, name);
        }
        command.usage(spec.commandLine().getOut());
    }

    private static CommandLine subcommand(CommandLine parent, String name) {
        CommandLine found = parent.getSubcommands().get(name);
        if (found != null) {
            return found;
        }
        List<String> known = List.copyOf(parent.getHelp().subcommands().keySet());
        throw new UsageException("There is no command '"
                + parent.getCommandSpec().qualifiedName() + " " + name + "'." + Suggestion.of(name, known));
    }
}
