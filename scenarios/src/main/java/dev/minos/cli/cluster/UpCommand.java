package dev.minos.cli.cluster;

import dev.minos.cli.run.ComposeOptions;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.fault.Need;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import dev.minos.system.internal.host.Means;
import dev.minos.testbed.Places;
import dev.minos.testbed.local.LocalCluster;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code minos cluster up}. */
@Command(
        name = "up",
        sortOptions = false,
        description = "Start a cluster. It stops on Ctrl-C, on 'minos cluster down', or when its" + " terminal closes.")
public final class UpCommand extends Subcommand {
    private static final int MOST_NODES = 9;
    /** Long enough to type a command between a leader's fall and its noticing. */
    private static final String SLOW_ELECTIONS = "2s..12s";
    /** What a Compose file decides. */
    private static final List<String> OWN_OPTIONS =
            List.of("--nodes", "--data", "--slow-motion", "--clocks", "--node-option");

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes. Default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Directory for data and logs; existing data is reused. Default: a new directory"
                    + " in ~/.minos/clusters, deleted with a cluster that has no keys.")
    private @Nullable Path data;

    @Option(
            names = "--slow-motion",
            description = "Use election timeouts of several seconds, to make elections easy to observe.")
    private boolean slowMotion;

    @Option(
            names = "--clocks",
            description = "Enable clock faults ('minos fault clock n3 +5s'). Slows the nodes slightly.")
    private boolean clocks;

    @Option(
            names = "--node-option",
            paramLabel = "NAME=VALUE",
            description = "Option of 'minos node' for every node, such as consistent-reads=ratis.")
    private Map<String, String> nodeOptions = new LinkedHashMap<>();

    @Option(
            names = "--background",
            description =
                    "Run in the background and return when the cluster is ready; 'minos cluster" + " down' stops it.")
    private boolean background;

    @Option(
            names = "--system",
            paramLabel = "NAME|FILE.yaml",
            description = "With --compose: the store that the project runs. Default: found in the project.")
    private String system = Places.MINOS;

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        OptionValues.within("--nodes", nodes, 1, MOST_NODES);
        for (String option : compose.isGiven() ? OWN_OPTIONS : List.of("--system")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new UsageException(option
                        + (compose.isGiven() ? " does not apply to a Compose project." : " requires --compose."));
            }
        }
        StateFile.ofUser().describeAbandoned().forEach(spec.commandLine().getOut()::println);
        return background ? inBackground() : inForeground();
    }

    private int inForeground() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Map<String, String> options = new LinkedHashMap<>();
        if (slowMotion) {
            options.put("election-timeout", SLOW_ELECTIONS);
        }
        // Failpoints let the user inject Raft-specific faults by hand too. They listen on loopback, as the nodes do.
        options.put("failpoints", "true");
        options.putAll(nodeOptions);
        Set<Need> needs = clocks ? Set.of(Need.CLOCK) : Set.of();
        String obstacle = Means.obstacle(needs);
        if (obstacle != null) {
            throw new IOException("Clock faults are not available here: " + obstacle + ".");
        }
        Consumer<String> tell = line -> {
            out.println(line);
            out.flush();
        };
        try (LocalCluster cluster = compose.isGiven()
                ? LocalCluster.start(
                        compose.project(Places.of(compose.systemOrOwn(system)))::make, null, StateFile.ofUser(), tell)
                : LocalCluster.start(new LocalCluster.Plan(nodes, data, options, needs), StateFile.ofUser(), tell)) {
            Thread hook = new Thread(() -> closeQuietly(cluster), "cluster-down");
            Runtime.getRuntime().addShutdownHook(hook);
            StateFile.ofUser().keepOptions(cluster.directory(), furtherOptions());
            describe(cluster);
            cluster.awaitDown();
        }
        return ExitCode.AS_EXPECTED;
    }

    private List<String> furtherOptions() {
        List<String> words = new ArrayList<>(slowMotion ? List.of("--slow-motion") : List.of());
        words.addAll(clocks ? List.of("--clocks") : List.of());
        nodeOptions.forEach((name, value) -> words.addAll(List.of("--node-option", name + "=" + value)));
        return words;
    }

    /**
     * Closes the cluster and only prints a failure, because no caller is left to handle it when a signal ends this
     * process.
     */
    private static void closeQuietly(LocalCluster cluster) {
        try {
            cluster.close();
        } catch (IOException e) {
            System.err.println("minos: " + e.getMessage());
        }
    }

    private void describe(LocalCluster cluster) {
        PrintWriter out = spec.commandLine().getOut();
        for (String node : cluster.nodes()) {
            out.println(node + "  " + cluster.address(node));
        }
        describePage(cluster.address(cluster.nodes().get(0)));
        describeData(cluster.directory());
        out.println("ready; in another terminal: " + (system.equals(Places.MINOS) ? "minos kv put KEY VALUE, " : "")
                + "minos fault isolate leader, minos cluster down");
        out.flush();
    }

    private void describeData(Path directory) {
        String temporary = " are deleted when the cluster stops" + (compose.isGiven() ? "" : ", unless it has keys");
        spec.commandLine().getOut().println("data and logs in " + directory + (data == null ? temporary : ""));
    }

    private void describePage(String address) {
        if (system.equals(Places.MINOS)) {
            spec.commandLine().getOut().println("web page: " + address + "/ui");
        }
    }

    /**
     * Runs this command again without {@code --background}, in a session of its own, so that closing the terminal does
     * not end it.
     */
    private int inBackground() throws IOException, InterruptedException {
        StateFile file = StateFile.ofUser();
        if (file.read().isPresent()) {
            throw new IOException("A cluster is already running; 'minos cluster status' shows it, 'minos cluster"
                    + " down' stops it.");
        }
        Files.createDirectories(file.log().toAbsolutePath().getParent());
        Process process = Commands.builder(thisCommand())
                .redirectErrorStream(true)
                .redirectOutput(file.log().toFile())
                .start();
        // Who stops waiting for the cluster does not want it.
        Thread unwanted = new Thread(process::destroy, "cluster-unwanted");
        Runtime.getRuntime().addShutdownHook(unwanted);
        while (file.read().isEmpty()) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS)) {
                String said = Files.readString(file.log()).strip();
                throw new IOException(
                        said.isEmpty() ? "The cluster did not start." : said.replaceFirst("^minos: ", ""));
            }
        }
        boolean ignored = Runtime.getRuntime().removeShutdownHook(unwanted);
        PrintWriter out = spec.commandLine().getOut();
        file.read().ifPresent(state -> {
            state.http().forEach((node, address) -> out.println(node + "  " + address));
            state.http().values().stream().findFirst().ifPresent(this::describePage);
            describeData(state.directory());
            out.println("ready, process " + state.pid() + "; events are logged in " + file.log());
        });
        return ExitCode.AS_EXPECTED;
    }

    /**
     * Returns the command line of this process. It comes from the JVM and not from the operating system, which forgets
     * long arguments.
     */
    private List<String> thisCommand() {
        List<String> words = new ArrayList<>();
        words.add(Tools.java());
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.addAll(List.of("-cp", System.getProperty("java.class.path")));
        words.add(spec.root().userObject().getClass().getName());
        spec.root().commandLine().getParseResult().originalArgs().stream()
                .filter(argument -> !argument.startsWith("--background"))
                .forEach(words::add);
        return words;
    }
}
