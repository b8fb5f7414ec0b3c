package dev.minos.cli.cluster;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.testbed.local.Control;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code minos cluster down}. */
@Command(name = "down", description = "Stop the cluster. Its data is kept if it has keys or was started with --data.")
public final class DownCommand extends Subcommand {
    @Override
    public Integer call() throws IOException, InterruptedException {
        StateFile file = StateFile.ofUser();
        StateFile.State state = file.read().orElse(null);
        if (state == null) {
            if (file.isClaimed()) {
                throw new UsageException("A cluster is starting or stopping; try again in a moment.");
            }
            spec.commandLine().getOut().println("No cluster is running.");
            return ExitCode.AS_EXPECTED;
        }
        try {
            Control.open(file).down(file);
        } catch (Control.RefusedException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        spec.commandLine().getOut().println("The cluster is down.");
        file.describeData(state.directory(), state.http().size())
                .forEach(spec.commandLine().getOut()::println);
        return ExitCode.AS_EXPECTED;
    }
}
