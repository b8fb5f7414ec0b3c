package dev.minos.cli.command;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.report.RunsServer;
import dev.minos.search.finding.StoredSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos serve}. */
@Command(name = "serve", description = "Serve the reports of all runs on localhost, until stopped.")
final class ServeCommand extends Subcommand {
    @Option(names = "--port", paramLabel = "PORT", description = "Port. Default: ${DEFAULT-VALUE}.")
    private int port = 8420;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory that holds the runs. Default: ${DEFAULT-VALUE}.")
    private Path runs = Path.of("runs");

    @Override
    public Integer call() throws IOException {
        OptionValues.port(port);
        if (!Files.isDirectory(runs)) {
            throw new UsageException("There is no directory " + runs + "; 'minos run' creates it.");
        }
        try (RunsServer server = RunsServer.start(runs, port, StoredSearch::at)) {
            spec.commandLine().getOut().println("runs at " + server.address() + "  (Ctrl-C to stop)");
            spec.commandLine().getOut().flush();
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            // Whoever started it in a process of theirs wants it to end.
        }
        return ExitCode.AS_EXPECTED;
    }
}
