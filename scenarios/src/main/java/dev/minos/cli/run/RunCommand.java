package dev.minos.cli.run;

import dev.minos.cli.support.HoldToOption;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.fault.internal.machine.Machine;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.strategy.Nightly;
import dev.minos.system.Capability;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.Prerequisites;
import dev.minos.testbed.Testbed;
import dev.minos.testbed.UpgradeOptions;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code minos run}. */
@Command(
        name = "run",
        description = "Run scenarios against a real cluster and check what the clients observed.",
        sortOptions = false,
        abbreviateSynopsis = true,
        footer = {
            "",
            "Examples:",
            "  minos run isolated-leader --seed 7",
            "  minos run standard --system etcd",
            "  minos run mine.yaml --system store.yaml",
            "",
            "Exit codes: 0 passed; 1 failed; 2 unknown; 3 the testbed failed; 64 wrong usage; 65 bad input."
        })
public final class RunCommand extends Subcommand {

    static final int MOST_NODES = 15;
    private static final List<String> NETWORKS = List.of("auto", "proxy", "namespace");

    @Parameters(
            paramLabel = "SCENARIO",
            description = "Scenarios, suites or scenario files to run. Default: the suite 'quick'.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            defaultValue = Places.MINOS,
            description = "System file, shipped system or class. Default: minos, or that of --compose.")
    private String system = Places.MINOS;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed, in place of the scenario's.")
    private @Nullable Long seed;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes. Default: the scenario's.")
    private @Nullable Integer nodes;

    @Option(names = "--clients", paramLabel = "N", description = "Number of clients. Default: the scenario's.")
    private @Nullable Integer clients;

    @Option(
            names = "--time",
            paramLabel = "30s",
            description = "Duration of the faults, or of all of 'nightly'. Default: the scenario's, or 3h.")
    private @Nullable String time;

    @Option(
            names = "--reach-within",
            paramLabel = "60s",
            description = "Longest wait for a condition, such as a failover. Default: the scenario's.")
    private @Nullable String reachWithin;

    @Option(
            names = "--stop-at-violation",
            description = "Stop at the first violation that is forbidden or expected. Registers only.")
    private boolean stopAtViolation;

    @Option(
            names = "--skip-unavailable",
            description = "Skip the scenarios that this machine cannot run. Default: they are unknown.")
    private boolean skipUnavailable;

    @Option(names = "--knossos", description = "Ask Knossos for a second opinion. Registers only.")
    private boolean knossos;

    @Option(
            names = "--upgrade-to",
            paramLabel = "BUILD",
            description = "Second build for upgrades: a built source tree, jars, or the store's programs.")
    private @Nullable String upgradeTo;

    @Option(
            names = "--network",
            paramLabel = "KIND",
            defaultValue = "auto",
            description = "proxy, namespace or auto. Default: proxies, unless a fault needs namespaces.")
    private String network = "auto";

    @Option(names = "--pcap", description = "Capture the packets between the nodes in packets.pcap.")
    private boolean pcap;

    @Option(names = "--no-preflight", description = "Skip the check of the system file against the healthy cluster.")
    private boolean noPreflight;

    @Option(
            names = "--fresh-clusters",
            description = "Start a cluster for each scenario. Default: compatible ones share one.")
    private boolean freshClusters;

    @Option(
            names = "--hosts",
            paramLabel = "FILE",
            description = "Start the nodes on these hosts, over SSH (docs/guides/remote.md).")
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

    @Option(names = "--json", description = "Print the result as JSON, and all else on standard error.")
    private boolean json;

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Mixin
    private HoldToOption holdTo = new HoldToOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Place place = place();
        long drawn = seed == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : seed;
        Suite suite = fitted(adjusted(suite(drawn, place)), place);
        long chosen = suite.scenarios().size() == 1 ? suite.scenarios().get(0).seedOr(drawn) : drawn;
        if (upgradeTo != null && suite.scenarios().stream().noneMatch(UpgradeOptions::changesBuilds)) {
            throw new UsageException(
                    "--upgrade-to applies only to scenarios that upgrade nodes, such as 'rolling-upgrade'.");
        }
        OptionValues.named("network", network, NETWORKS, name -> name);
        if (place.needsNamespaces() && network.equals("proxy")) {
            throw new UsageException(system + " needs network namespaces: omit --network proxy.");
        }
        if (pcap && network.equals("proxy")) {
            throw new UsageException("--pcap needs network namespaces: omit --network proxy.");
        }
        boolean inNamespaces = network.equals("namespace") || pcap || place.needsNamespaces();
        // A capture belongs to one cluster.
        Running.Style style = style(inNamespaces, place.sharesClusters() && !freshClusters && !pcap);
        boolean mayEnter = network.equals("auto") && !live;
        if (Relaunch.isDue(
                place, inNamespaces, mayEnter ? suite.scenarios().stream().map(Scenario::needs) : Stream.empty())) {
            // What has been told of a suite that is drawn must be true inside, too.
            return seed == null && suite.name().equals(Nightly.NAME)
                    ? Relaunch.call(spec, place, "--seed", Long.toString(drawn))
                    : Relaunch.call(spec, place);
        }
        suite = new Prerequisites(place, style.links(), Machine::missing).applyTo(suite, skipUnavailable, this::tell);
        Running running = new Running(spec, place, chosen, out.path(), style);
        if (knossos) {
            running.askKnossos();
        }
        return noPreflight ? running.perform(suite) : running.performAfterPreflight(suite);
    }

    private Place place() throws IOException {
        system = compose.systemOrOwn(system);
        Place place = compose.around(Places.of(system));
        if ((!network.equals("auto") || pcap) && (compose.isGiven() || hosts != null)) {
            throw new UsageException((compose.isGiven() ? "--compose uses the containers'" : "--hosts uses the hosts'")
                    + " own network: omit --network and --pcap.");
        }
        return Places.on(place, hosts);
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

    private Suite fitted(Suite suite, Place place) {
        // Inside namespaces the same was told before.
        Consumer<String> told = NamespaceTestbed.inside() ? line -> {} : this::tell;
        Suite fitted = Testbed.fitted(suite, names, place, told);
        if (clients != null) {
            fitted.scenarios().stream()
                    .filter(scenario -> scenario.breaks() && !scenario.isLivenessJudged())
                    .forEach(scenario -> told.accept(scenario.name()
                            + " runs without the availability check, which needs a client at every node"));
        }
        return fitted;
    }

    private void tell(String text) {
        spec.commandLine().getErr().println(Console.wrapped("", text));
    }

    private Suite suite(long drawn, Place place) throws IOException {
        List<String> wanted = names.isEmpty() ? List.of(Testbed.DEFAULT_SUITE) : names;
        if (wanted.contains(Nightly.NAME)) {
            if (wanted.size() > 1) {
                throw new UsageException("'" + Nightly.NAME + "' is generated as a whole; run it by itself.");
            }
            Fitting fitting = place.fitting();
            Repertoire repertoire = Repertoire.complete(Catalogue::scenario)
                    .forCluster(
                            fitting.nodes() == 0 && nodes != null
                                    ? Math.max(1, Math.min(nodes, MOST_NODES))
                                    : fitting.nodes(),
                            fitting.capabilities().contains(Capability.LEADER));
            return Nightly.suite(
                    repertoire, drawn, time == null ? Nightly.USUAL_TIME : OptionValues.duration("--time", time));
        }
        return Testbed.suite(wanted, place);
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
        if (time != null && !names.contains(Nightly.NAME)) {
            try {
                adjusted = adjusted.withTime(OptionValues.duration("--time", time));
            } catch (IllegalArgumentException e) {
                throw new UsageException("--time is too short: " + e.getMessage() + ".");
            }
        }
        if (upgradeTo != null) {
            adjusted = UpgradeOptions.naming(upgradeTo, adjusted);
        }
        if (reachWithin != null) {
            Duration limit = OptionValues.duration("--reach-within", reachWithin);
            adjusted = ScenarioBuilder.of(adjusted, draft -> draft.reachWithin = limit);
        }
        if (!holdTo.demands().isEmpty()) {
            adjusted = ScenarioBuilder.of(adjusted, draft -> draft.holdTo = holdTo.demands());
        }
        return stopAtViolation ? adjusted.withStopAtViolation() : adjusted;
    }
}
