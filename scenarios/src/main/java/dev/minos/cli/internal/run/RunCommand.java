package dev.minos.cli.internal.run;

import dev.minos.cli.UnreadableInputException;
import dev.minos.cli.UsageException;
import dev.minos.cli.internal.support.OptionValues;
import dev.minos.cli.internal.support.OutOption;
import dev.minos.fault.namespace.NamespaceTestbed;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Suite;
import dev.minos.scenario.Swarm;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.Nightly;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.system.Build;
import dev.minos.system.Capability;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code minos run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Run scenarios against a real cluster and check what the clients observed.",
        footer = {
            "",
            "Exit codes: 0 as expected; 1 violated, or an expected violation not found;",
            "2 unknown; 3 the testbed itself failed; 64 wrong usage; 65 unreadable input,",
            "or a system file that does not match its store."
        })
public final class RunCommand implements Callable<Integer> {
    private static final String DEFAULT_SUITE = "quick";
    static final int MOST_NODES = 15;
    private static final List<String> NETWORKS = List.of("auto", "proxy", "namespace");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "SCENARIO|SUITE|FILE.yaml",
            description = "Scenarios, suites or scenario files to run. Default: the suite 'quick'.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed; overrides the scenario's. Printed at the start of the run.")
    private @Nullable Long seed;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes. Default: the scenario's.")
    private @Nullable Integer nodes;

    @Option(names = "--clients", paramLabel = "N", description = "Number of clients. Default: the scenario's.")
    private @Nullable Integer clients;

    @Option(
            names = "--time",
            paramLabel = "30s",
            description = "Duration of the fault phase. Default: the scenario's. For 'nightly', the"
                    + " approximate duration of the whole suite (3h).")
    private @Nullable String time;

    @Option(
            names = "--reach-within",
            paramLabel = "60s",
            description = "Longest wait for each condition of a scenario, such as a failover. Default: the scenario's.")
    private @Nullable String reachWithin;

    @Option(
            names = "--stop-at-violation",
            description = "Check during the run, and stop at the first violation in a mode that has an"
                    + " expectation. Register workloads only.")
    private boolean stopAtViolation;

    @Option(
            names = "--upgrade-to",
            paramLabel = "BUILD",
            description = "Build that scenarios with the node option 'upgrade-to' restart nodes with: a"
                    + " built Minos source tree, a directory of jars or a class path. With a system"
                    + " file, another program.")
    private @Nullable String upgradeTo;

    @Option(
            names = "--network",
            paramLabel = "auto|proxy|namespace",
            defaultValue = "auto",
            description = "Mechanism for network faults: proxy (TCP proxies), namespace (packet level), or"
                    + " auto (proxies unless a fault of the scenario needs namespaces).")
    private String network = "auto";

    @Option(
            names = "--pcap",
            description = "Capture all packets between the nodes in packets.pcap (namespace network).")
    private boolean pcap;

    @Option(
            names = "--system",
            paramLabel = "minos|FILE.yaml|CLASS",
            defaultValue = SystemChoice.MINOS,
            description = "System under test: Minos' own nodes, or a store described by a system file"
                    + " (docs/reference/system.md).")
    private String system = SystemChoice.MINOS;

    @Option(
            names = "--no-preflight",
            description = "Skip the check of the system file against the healthy cluster (see 'minos probe').")
    private boolean noPreflight;

    @Option(
            names = "--fresh-clusters",
            description = "Start a new cluster for each scenario. Default: consecutive compatible scenarios share one,"
                    + " each with its own keys.")
    private boolean freshClusters;

    @Option(
            names = "--hosts",
            paramLabel = "FILE",
            description = "Start the nodes and inject faults on these hosts, over SSH (docs/guides/remote.md).")
    private @Nullable Path hosts;

    @Mixin
    private OutOption out = new OutOption();

    @Option(names = "--live", description = "Serve a live page of the run on localhost, and print its address.")
    private boolean live;

    @Option(
            names = "--live-port",
            paramLabel = "PORT",
            description = "Port of the live page. Default: 0, any free port.")
    private @Nullable Integer livePort;

    @Option(
            names = "--json",
            description = "Print one JSON document on standard output at the end; all other output goes to"
                    + " standard error.")
    private boolean json;

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        SystemChoice chosenSystem = chosenSystem();
        long drawn = seed == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : seed;
        Suite suite = fitted(adjusted(suite(drawn, chosenSystem)), chosenSystem);
        long chosen = suite.scenarios().size() == 1 ? suite.scenarios().get(0).seedOr(drawn) : drawn;
        if (upgradeTo != null
                && suite.scenarios().stream()
                        .noneMatch(scenario -> scenario.nodeOptions().containsKey(Build.UPGRADE))) {
            throw new UsageException(
                    "--upgrade-to applies only to scenarios that upgrade nodes, such as 'rolling-upgrade'.");
        }
        OptionValues.named("network", network, NETWORKS, name -> name);
        if (chosenSystem.needsNamespaces() && network.equals("proxy")) {
            throw new UsageException(system + " needs network namespaces: omit --network proxy.");
        }
        if (pcap && network.equals("proxy")) {
            throw new UsageException("--pcap needs network namespaces: omit --network proxy.");
        }
        boolean inNamespaces = network.equals("namespace") || pcap || chosenSystem.needsNamespaces();
        Running.Style style = style(inNamespaces, canReuseClusters(chosenSystem));
        Relaunch relaunch = new Relaunch(spec);
        relaunch.demandIf(inNamespaces);
        if (network.equals("auto") && !live && !chosenSystem.isElsewhere() && !chosenSystem.carriesMessages()) {
            suite.scenarios().forEach(scenario -> relaunch.wishFor(scenario.needs()));
        }
        if (relaunch.isDue()) {
            // What has been told of a suite that is drawn must be true inside, too.
            return seed == null && suite.name().equals(Swarm.SUITE)
                    ? relaunch.call("--seed", Long.toString(drawn))
                    : relaunch.call();
        }
        Running running = new Running(spec, chosenSystem, chosen, out.path(), style);
        return Running.exitCode(noPreflight ? running.perform(suite) : running.performAfterPreflight(suite));
    }

    private SystemChoice chosenSystem() throws IOException {
        SystemChoice store = compose.around(SystemChoice.of(system));
        if (store instanceof ComposeChoice && (!network.equals("auto") || pcap)) {
            throw new UsageException("--compose uses the containers' own network: omit --network and --pcap.");
        }
        if (hosts == null) {
            return store;
        }
        if (!network.equals("auto") || pcap) {
            throw new UsageException("--hosts uses the hosts' own network: omit --network and --pcap.");
        }
        return SystemChoice.on(hosts, store);
    }

    /** Not for a user's class, which may keep state of its own, nor on other hosts; a capture belongs to one cluster. */
    private boolean canReuseClusters(SystemChoice chosen) {
        boolean isLocal = chosen instanceof SystemChoice.Minos
                || chosen instanceof ComposeChoice
                || (chosen instanceof SystemChoice.Described described
                        && !described.description().isOnlyDriven());
        return isLocal && !freshClusters && !pcap;
    }

    private Running.Style style(boolean inNamespaces, boolean reusesClusters) {
        int port = livePort == null ? 0 : OptionValues.port(livePort);
        if (livePort != null && !live) {
            throw new UsageException("--live-port requires --live.");
        }
        if (live && inNamespaces) {
            throw new UsageException(
                    "--live is not reachable from outside the testbed's namespaces; use --network proxy.");
        }
        Links packets = pcap ? Links.CAPTURED : Links.PACKETS;
        return new Running.Style(json, live ? port : -1, inNamespaces ? packets : Links.AS_NEEDED, reusesClusters);
    }

    private Suite fitted(Suite suite, SystemChoice chosen) {
        // Inside namespaces the same was told before.
        Consumer<String> told =
                NamespaceTestbed.inside() ? line -> {} : spec.commandLine().getErr()::println;
        // Of a suite there is the part that fits; whoever names scenarios wants these.
        boolean mayLeaveOut =
                suite.scenarios().size() > 1 && Catalogue.suite(suite.name()).isPresent();
        List<Scenario> fitted = new ArrayList<>();
        Map<String, String> skipped = new LinkedHashMap<>();
        String lastReason = "";
        for (Scenario scenario : suite.scenarios()) {
            try {
                if (!chosen.carriesMessages()) {
                    requireNamedNodes(scenario);
                }
                fitted.add(chosen.fitted(scenario, told));
            } catch (Fitting.UnfitException e) {
                lastReason = String.valueOf(e.getMessage());
                if (!mayLeaveOut) {
                    throw new UsageException("Nothing to run: " + lastReason + ".");
                }
                told.accept("skipped: " + lastReason);
                skipped.put(scenario.name(), lastReason);
            }
        }
        if (fitted.isEmpty()) {
            throw new UsageException("No scenario of '" + suite.name() + "' can run: " + lastReason + ".");
        }
        if (clients != null) {
            fitted.stream()
                    .filter(scenario -> scenario.breaks() && !scenario.isLivenessJudged())
                    .forEach(scenario -> told.accept(
                            scenario.name() + " without the availability check, which needs a client at every node"));
        }
        return new Suite(suite.name(), suite.description(), fitted, skipped);
    }

    /** With {@code --nodes} there may be fewer than the faults name. */
    private static void requireNamedNodes(Scenario scenario) {
        String problem = scenario.misfit();
        if (problem != null) {
            throw new Fitting.UnfitException("in " + scenario.name() + ", " + problem);
        }
    }

    /** One suite is itself; everything else becomes a suite of its own. */
    private Suite suite(long drawn, SystemChoice system) throws IOException {
        List<String> wanted = names.isEmpty() ? List.of(DEFAULT_SUITE) : names;
        if (wanted.contains(Swarm.SUITE)) {
            if (wanted.size() > 1) {
                throw new UsageException("'" + Swarm.SUITE + "' is generated as a whole; run it by itself.");
            }
            Fitting fitting = system.fitting();
            Repertoire repertoire = Repertoire.complete(Catalogue::scenario)
                    .forCluster(
                            fitting.nodes() == 0 && nodes != null
                                    ? Math.max(1, Math.min(nodes, MOST_NODES))
                                    : fitting.nodes(),
                            fitting.capabilities().contains(Capability.LEADER));
            return Nightly.suite(
                    repertoire, drawn, time == null ? Swarm.USUAL_TIME : OptionValues.duration("--time", time));
        }
        if (wanted.size() == 1) {
            Suite known = Catalogue.suite(wanted.get(0)).orElse(null);
            if (known != null) {
                return known;
            }
        }
        List<Scenario> scenarios = new ArrayList<>();
        for (String name : wanted) {
            scenarios.addAll(named(name, system));
        }
        long distinct = scenarios.stream().map(Scenario::name).distinct().count();
        if (distinct < scenarios.size()) {
            throw new UsageException("A scenario is named twice.");
        }
        String name = scenarios.size() == 1 ? scenarios.get(0).name() : "custom";
        return new Suite(name, "The scenarios named on the command line.", scenarios);
    }

    /** @param system decides which read modes and node options a file may name */
    public static List<Scenario> named(String name, SystemChoice system) throws IOException {
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            Path file = Path.of(name);
            if (!Files.isReadable(file)) {
                throw new UsageException("There is no file " + name + ".");
            }
            try {
                return List.of(system.scenario(file));
            } catch (FileMistakeException e) {
                throw new UnreadableInputException(String.valueOf(e.getMessage()));
            }
        }
        List<Scenario> suite = Catalogue.suite(name).map(Suite::scenarios).orElse(null);
        if (suite != null) {
            return suite;
        }
        return List.of(Catalogue.scenario(name).orElseThrow(() -> unknown(name)));
    }

    private static UsageException unknown(String name) {
        List<String> known = new ArrayList<>();
        Catalogue.suites().forEach(suite -> known.add(suite.name()));
        Catalogue.scenarios().forEach(scenario -> known.add(scenario.name()));
        return new UsageException("There is no scenario or suite '" + name + "'." + Suggestion.of(name, known));
    }

    private Suite adjusted(Suite suite) {
        return new Suite(
                suite.name(),
                suite.description(),
                suite.scenarios().stream().map(this::adjusted).toList());
    }

    private Scenario adjusted(Scenario scenario) {
        Scenario adjusted = seed == null ? scenario : scenario.withSeed(null);
        if (nodes != null) {
            adjusted = adjusted.withNodes(OptionValues.within("--nodes", nodes, 1, MOST_NODES));
        }
        if (clients != null) {
            OptionValues.requirePositive("--clients", clients);
            adjusted = adjusted.withClients(clients);
        }
        if (time != null && !names.contains(Swarm.SUITE)) {
            try {
                adjusted = adjusted.withTime(OptionValues.duration("--time", time));
            } catch (IllegalArgumentException e) {
                throw new UsageException("--time is too short: " + e.getMessage() + ".");
            }
        }
        if (upgradeTo != null && adjusted.nodeOptions().containsKey(Build.UPGRADE)) {
            adjusted = adjusted.withNodeOption(Build.UPGRADE, upgradeTo);
        }
        if (reachWithin != null) {
            Duration limit = OptionValues.duration("--reach-within", reachWithin);
            adjusted = ScenarioBuilder.of(adjusted, draft -> draft.reachWithin = limit);
        }
        return stopAtViolation ? adjusted.withStopAtViolation() : adjusted;
    }
}
