package dev.minos.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.testbed.local.Control;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos cluster status}. */
@Command(name = "status", description = "Show the status of each node and the active faults.")
public final class StatusCommand extends Subcommand {
    @Option(names = "--json", description = "Print the status as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        JsonNode status;
        try {
            status = Control.open(StateFile.ofUser()).status();
        } catch (Control.RefusedException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(status);
            return ExitCode.AS_EXPECTED;
        }
        out.printf(
                "%-5s %-10s %-7s %4s %9s %9s  %-24s %s%n",
                "node", "role", "follows", "term", "commit", "applied", "http", "process");
        for (JsonNode node : status.path("nodes")) {
            out.printf(
                    "%-5s %-10s %-7s %4s %9s %9s  %-24s %s%n",
                    node.path("node").asText(),
                    node.path("role").asText("-"),
                    node.path("leader").asText("-"),
                    node.path("term").asText("-"),
                    node.path("commit").asText("-"),
                    node.path("applied").asText("-"),
                    node.path("http").asText(),
                    node.path("process").asText());
        }
        ActiveFaults.print(status.path("faults"), out);
        return ExitCode.AS_EXPECTED;
    }
}
