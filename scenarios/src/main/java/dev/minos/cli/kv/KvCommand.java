package dev.minos.cli.kv;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code minos kv}. */
@Command(
        name = "kv",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        description = "Read and write the keys of a cluster. Connection options may stand before or after the command.",
        footer = {
            "",
            "Exit codes: 0 ok; 1 the key is absent, a condition did not hold, or the lock is",
            "taken; 2 indeterminate: a write may or may not have happened; 3 definitely",
            "failed: no node could serve it; 64 wrong usage or an invalid request."
        },
        subcommands = {
            GetCommand.class,
            PutCommand.class,
            DeleteCommand.class,
            CasCommand.class,
            ListKeysCommand.class,
            WatchCommand.class,
            TxnCommand.class,
            LeaseCommand.class,
            LockCommand.class,
            ElectCommand.class,
            ExportCommand.class,
            ImportCommand.class,
            MembersCommand.class,
            BackupCommand.class,
            RestoreCommand.class
        })
public final class KvCommand implements Runnable {
    @Mixin
    @SuppressWarnings("UnusedVariable") // the subcommands find it through picocli
    private Connection connection = new Connection();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Name a command: " + String.join(", ", spec.subcommands().keySet()) + ".");
    }
}
