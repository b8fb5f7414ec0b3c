package dev.minos.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.testbed.local.Control;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos cluster status}. */
@Command(name = "status", description = "Show the status of each node and the active faults.")
public final class StatusCommand extends Subcommand {
    private static final String ROW = "%-5s %-10s %-7s %4s %9s %9s %10s %7s  %-24s %s%n";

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
        out.printf(ROW, "node", "role", "follows", "term", "commit", "applied", "heard", "lag", "http", "process");
        for (JsonNode node : status.path("nodes")) {
            out.printf(
                    ROW,
                    node.path("node").asText(),
                    node.path("role").asText("-"),
                    node.path("leader").asText("-"),
                    node.path("term").asText("-"),
                    node.path("commit").asText("-"),
                    node.path("applied").asText("-"),
                    heard(node.path("silentMillis")),
                    node.path("lag").asText("-"),
                    node.path("http").asText(),
                    node.path("process").asText());
        }
        ActiveFaults.print(status.path("faults"), out);
        return ExitCode.AS_EXPECTED;
    }

    /** When the leader last heard from a node. */
    private static String heard(JsonNode silentMillis) {
        if (silentMillis.isNumber()) {
            return String.format(Locale.ROOT, "%.1fs ago", silentMillis.asLong() / 1000.0);
        }
        return silentMillis.isNull() ? "never" : "-";
    }
}
