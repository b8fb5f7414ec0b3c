package dev.minos.cli.command;

import dev.minos.cli.list.CatalogueListing;
import dev.minos.cli.list.FaultListing;
import dev.minos.cli.list.SystemListing;
import dev.minos.cli.list.WorkloadListing;
import dev.minos.testbed.Places;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code minos list}. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "[TOPIC]",
        description = "List suites, scenarios, systems, workloads and faults. Without a topic, print an overview.")
final class ListCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        PrintWriter out = out();
        CatalogueListing.overview(out);
        out.println();
        SystemListing.overview(out);
        out.println();
        FaultListing.overview(out);
        out.println();
        out.println("Details: minos list scenarios | systems | workloads | faults");
    }

    @Command(mixinStandardHelpOptions = true, description = "List the built-in suites.")
    void suites() {
        CatalogueListing.overview(out());
    }

    @Command(mixinStandardHelpOptions = true, description = "List the built-in scenarios and their suites.")
    void scenarios() {
        CatalogueListing.details(out());
    }

    @Command(mixinStandardHelpOptions = true, description = "List the systems for --system, and which are installed.")
    void systems() {
        SystemListing.details(out());
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "List the workloads for a scenario's 'kind', and their operations.")
    void workloads() {
        WorkloadListing.details(out(), spec.commandLine().getErr());
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "List the faults, which of them work on this machine, and what the others need.")
    void faults(
            @Option(
                            names = "--system",
                            paramLabel = "NAME|FILE.yaml",
                            description = "List the faults that this system supports instead.")
                    @Nullable
                    String system)
            throws IOException {
        if (system == null) {
            FaultListing.details(out());
        } else {
            FaultListing.ofSystem(out(), system, Places.of(system));
        }
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
