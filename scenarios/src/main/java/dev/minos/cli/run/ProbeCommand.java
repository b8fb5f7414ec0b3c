package dev.minos.cli.run;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Narration;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.preflight.Probeable;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.execute.Console;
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
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.builtin.Catalogue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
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
        description = "Check a system file against a healthy cluster, and record each request and response.",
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
            description = "Directory for probe.txt, and for the nodes' logs if the probe fails. Default: runs.")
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
        Narration narration = new Narration(spec.commandLine(), place.store().secrets(), false);
        FaultProbe faults = new FaultProbe(place, description.hasFaultCommands(), narration.console());
        if (triesFaults && faults.isEmpty()) {
            throw new UsageException(
                    "--faults runs the commands under 'faults' or 'operations', and " + file + " has none.");
        }
        Scenario healthy = Catalogue.scenario("healthy").orElseThrow().withNodes(nodes(place));
        if (Relaunch.isDue(place, false, Stream.empty())) {
            return Relaunch.call(spec, place);
        }
        return narration.around(() -> probe(place, healthy, faults, narration));
    }

    private int probe(Place place, Scenario healthy, FaultProbe faults, Narration narration)
            throws IOException, InterruptedException {
        RunDirectory directory = new RunDirectory(Files.createTempDirectory(Files.createDirectories(out), "probe-"));
        Transcript transcript = new Transcript(narration.console());
        try (Closeable saving =
                () -> transcript.save(out.resolve("probe.txt"), place.store().secrets(), narration)) {
            probe(place, healthy, faults, directory, transcript);
            RunDirectory.delete(directory.path());
        } catch (IOException e) {
            if (Files.isDirectory(directory.nodes())) {
                narration.labelled("logs", directory.nodes());
            } else {
                Trees.remove(directory.path());
            }
            throw e;
        }
        narration.result(
                Conclusion.EXPECTED,
                "the system file matches the store in " + Plural.count(transcript.exchanges, "request") + ", with "
                        + Plural.count(transcript.warnings, "warning") + ".");
        return ExitCode.AS_EXPECTED;
    }

    private void probe(Place place, Scenario healthy, FaultProbe faults, RunDirectory directory, Transcript transcript)
            throws IOException, InterruptedException {
        try (SystemUnderTest system = place.make(healthy, directory, 1, Links.AS_NEEDED)) {
            probe(system, healthy.workload(), directory, transcript);
            if (!faults.isEmpty()) {
                faults.list();
                if (triesFaults) {
                    faults.tryEach(system.cluster(), directory, place.store().secrets());
                    requireNoCrash(system, directory);
                }
            }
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

    private static void probe(SystemUnderTest system, Workload workload, RunDirectory directory, Transcript transcript)
            throws IOException, InterruptedException {
        Console console = transcript.console;
        console.show("waiting for " + String.join(", ", system.nodes()));
        system.start(START_PATIENCE);
        console.say("ready: " + system.states());
        for (ReadMode mode : system.readModes()) {
            console.say("read mode " + mode.name() + ": guarantee "
                    + mode.guarantee().text() + ", role " + mode.role().text());
        }
        List<String> capabilities =
                system.capabilities().stream().map(Capability::name).sorted().toList();
        console.say("capabilities: " + (capabilities.isEmpty() ? "none" : String.join(", ", capabilities)));
        console.show("sending requests");
        boolean isComplete = ForwardingSystem.find(system, Probeable.class)
                .orElseThrow()
                .probe(transcript::exchanged, console::say, transcript::warned, () -> false);
        requireNoCrash(system, directory);
        if (!isComplete) {
            throw new IOException(String.valueOf(system.loss()));
        }
        try (BaselineMeter meter = new BaselineMeter(system, workload, () -> false)) {
            Baseline baseline = meter.measure(null);
            baseline.lines(system.members()).forEach(console::say);
            if (baseline.wrongRead() != null) {
                transcript.warned(baseline.wrongRead() + ", which fails a run");
            }
            meter.deleteKeys();
        }
        requireNoCrash(system, directory);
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

    /** Collects the exchanges of the probe. One that repeats while the preflight waits is kept only once. */
    private static final class Transcript {
        private final Console console;
        private final Set<String> texts = new LinkedHashSet<>();
        private int exchanges;
        private int warnings;

        Transcript(Console console) {
            this.console = console;
        }

        void exchanged(String exchange) {
            exchanges++;
            texts.add(exchange);
        }

        void warned(String text) {
            warnings++;
            console.say("warning: " + text);
        }

        void save(Path file, Secrets secrets, Narration narration) throws IOException {
            if (!texts.isEmpty()) {
                narration.labelled(
                        "requests", Files.writeString(file, secrets.masked(String.join("\n\n", texts)) + "\n"));
            }
        }
    }
}
