package dev.minos.cli.run;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.MaskedOutput;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.preflight.Probeable;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.judge.failure.CrashScan;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.BaselineMeter;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.host.NodeOutput;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.testbed.Links;
import dev.minos.testbed.Masking;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.builtin.Catalogue;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code minos probe}. */
@Command(
        name = "probe",
        mixinStandardHelpOptions = true,
        description = "Check a system file against a healthy cluster and print each request and response.",
        footer = {
            "",
            "Exit codes: 0 the file matches the store; 3 the cluster did not start or stay up, or a fault failed;",
            "64 wrong usage; 65 the file is unreadable or does not match the responses."
        })
public final class ProbeCommand implements Callable<Integer> {
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--system",
            paramLabel = "NAME|FILE.yaml",
            description =
                    "Shipped system or system file to check (docs/reference/system.md). Required without --compose.")
    private String file = Places.MINOS;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes to start. Default: 3, or the number of hosts if there are fewer.")
    private @Nullable Integer nodes;

    @Option(names = "--hosts", paramLabel = "FILE", description = "Start the nodes on these hosts, over SSH.")
    private @Nullable Path hosts;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory that keeps the nodes' logs if the probe fails. Default: runs.")
    private Path out = Path.of("runs");

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Option(
            names = "--faults",
            description =
                    "Also inject, verify and heal the file's faults: each fault command at each node, each operation once.")
    private boolean triesFaults;

    @Override
    public Integer call() throws IOException, InterruptedException {
        file = compose.system(file);
        Place described = Places.of(file);
        SystemDescription description = described.store().description();
        if (description == null) {
            throw new UsageException("Only a system file can be probed, such as etcd or mine.yaml: give --system.");
        }
        Place place = compose.around(Places.on(described, hosts));
        MaskedOutput.install(spec.commandLine(), place.store().secrets(), false);
        FaultProbe faults = new FaultProbe(
                place, description.hasFaultCommands(), spec.commandLine().getOut());
        if (triesFaults && faults.isEmpty()) {
            throw new UsageException(
                    "--faults runs the commands under 'faults' or 'operations', and " + file + " has none.");
        }
        Scenario healthy = Catalogue.scenario("healthy").orElseThrow().withNodes(nodes(place));
        if (Relaunch.isDue(place, false, Stream.empty())) {
            return Relaunch.call(spec, place);
        }
        RunDirectory directory = new RunDirectory(Files.createTempDirectory(Files.createDirectories(out), "probe-"));
        try (Closeable masking = Masking.of(
                place.store().secrets(), directory.path(), spec.commandLine().getOut()::println)) {
            probe(place, healthy, faults, directory);
            Trees.remove(directory.path());
        }
        return ExitCode.AS_EXPECTED;
    }

    private void probe(Place place, Scenario healthy, FaultProbe faults, RunDirectory directory)
            throws IOException, InterruptedException {
        try (SystemUnderTest system = place.make(healthy, directory, 1, Links.AS_NEEDED)) {
            probe(system, healthy.workload(), directory);
            if (!faults.isEmpty()) {
                faults.list();
                if (triesFaults) {
                    faults.tryEach(system.cluster(), directory);
                    requireNoCrash(system, directory);
                }
            }
        } catch (IOException e) {
            if (Files.isDirectory(directory.nodes())) {
                spec.commandLine().getOut().println("logs     " + directory.nodes());
            } else {
                Trees.remove(directory.path());
            }
            throw e;
        }
    }

    private int nodes(Place place) {
        int fixed = place.fitting().nodes();
        if (fixed != 0) {
            if (nodes != null && nodes != fixed) {
                throw new UsageException("--nodes is " + nodes + ", but " + file + " has 'nodes: " + fixed + "'.");
            }
            return fixed;
        }
        if (nodes == null) {
            return Math.min(3, place.mostNodes());
        }
        return OptionValues.within("--nodes", nodes, 1, RunCommand.MOST_NODES);
    }

    private void probe(SystemUnderTest system, Workload workload, RunDirectory directory)
            throws IOException, InterruptedException {
        PrintWriter terminal = spec.commandLine().getOut();
        terminal.println("waiting for " + String.join(", ", system.nodes()));
        terminal.flush();
        system.start(START_PATIENCE);
        terminal.println("ready: " + system.states());
        for (ReadMode mode : system.readModes()) {
            terminal.println("read mode " + mode.name() + ": guarantee "
                    + mode.guarantee().text() + ", role " + mode.role().text());
        }
        List<String> capabilities =
                system.capabilities().stream().map(Capability::name).sorted().toList();
        terminal.println("capabilities: " + (capabilities.isEmpty() ? "none" : String.join(", ", capabilities)));
        Printer printer = new Printer(terminal);
        boolean isComplete = ForwardingSystem.find(system, Probeable.class)
                .orElseThrow()
                .probe(printer::exchanged, printer::warned, () -> false);
        requireNoCrash(system, directory);
        if (!isComplete) {
            throw new IOException(String.valueOf(system.loss()));
        }
        terminal.println();
        try (BaselineMeter meter = new BaselineMeter(system, workload, () -> false)) {
            Baseline baseline = meter.measure(null);
            baseline.lines(system.members()).forEach(terminal::println);
            if (baseline.wrongRead() != null) {
                printer.warned(baseline.wrongRead() + ", which fails a run");
            }
            meter.deleteKeys();
        }
        requireNoCrash(system, directory);
        terminal.println(file + " matches the store: " + printer.exchanges + " requests, "
                + Plural.count(printer.warnings, "warning") + ".");
    }

    /**
     * Throws if a node has crashed. The probe does not record its operations, so it allows every log line that the
     * system file allows after an operation.
     */
    private static void requireNoCrash(SystemUnderTest system, RunDirectory directory) throws IOException {
        system.fetchLogs();
        if (system.crashes().isEmpty()) {
            List<ProcessEvent> operations = List.of(new ProcessEvent(ProcessEvent.Kind.FAULT_HERE, 0, 0, 0, "admin"));
            Collection<Note> lines = new CrashScan(directory.nodes(), system.logRules(), node -> operations)
                    .crashes(system.nodes())
                    .values();
            if (lines.isEmpty()) {
                return;
            }
            throw new IOException(
                    "During the probe, " + lines.iterator().next().clause().sentence());
        }
        NodeProcess.Exit exit = system.crashes().get(0);
        throw new IOException("Node " + exit.node() + " crashed during the probe (exit code " + exit.code() + "): "
                + new NodeOutput(directory.nodes().resolve(exit.node())).lastWords()
                + (exit.code() == 0 ? " (A node must stay in the foreground.)" : ""));
    }

    /** Prints every exchange of the probe. An exchange that repeats while the preflight waits is printed only once. */
    private static final class Printer {
        private final PrintWriter terminal;
        private final Set<String> printed = new HashSet<>();
        private int exchanges;
        private int warnings;

        Printer(PrintWriter terminal) {
            this.terminal = terminal;
        }

        void exchanged(String exchange) {
            exchanges++;
            if (printed.add(exchange)) {
                print(exchange);
            }
        }

        void warned(String text) {
            warnings++;
            print("warning: " + text);
        }

        private void print(String text) {
            terminal.println();
            terminal.println(text);
            terminal.flush();
        }
    }
}
