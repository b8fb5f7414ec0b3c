package dev.minos.system.described;

import dev.minos.drivers.admin.Operation;
import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Primaries;
import dev.minos.drivers.driver.StoreAccess;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.driver.WriteMode;
import dev.minos.drivers.external.FaultCommands;
import dev.minos.drivers.file.SystemText;
import dev.minos.drivers.file.Traits;
import dev.minos.drivers.launch.Checks;
import dev.minos.drivers.launch.ComposeSettings;
import dev.minos.drivers.launch.ElectionTimeout;
import dev.minos.drivers.launch.Launch;
import dev.minos.drivers.launch.SecondBuild;
import dev.minos.drivers.launch.Statuses;
import dev.minos.drivers.launch.Surroundings;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.support.Builds;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemFactory;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A store as its system file describes it. Immutable. */
public final class SystemDescription {
    private final String name;
    private final String description;
    private final @Nullable Launch launch;
    private final ComposeSettings compose;
    private final Map<String, InetSocketAddress> endpoints;
    private final FaultCommands faults;
    private final Map<String, Operation> operations;
    private final Driver driver;
    private final List<WriteMode> writeModes;
    private final Checks checks;
    private final List<Port> ports;
    private final StoreTraits store;
    private final Set<Capability> capabilities;
    private final LogRules log;
    private final SystemText text;

    SystemDescription(
            String name,
            String description,
            @Nullable Launch launch,
            ComposeSettings compose,
            Map<String, InetSocketAddress> endpoints,
            FaultCommands faults,
            Map<String, Operation> operations,
            Driver driver,
            List<WriteMode> writeModes,
            Checks checks,
            List<Port> ports,
            StoreTraits store,
            LogRules log,
            SystemText text) {
        this.name = name;
        this.description = description;
        this.launch = launch;
        this.compose = compose;
        this.endpoints = Collections.unmodifiableMap(new LinkedHashMap<>(endpoints));
        this.faults = faults;
        this.operations = operations;
        this.driver = driver;
        this.writeModes = List.copyOf(writeModes);
        this.checks = checks;
        this.ports = List.copyOf(ports);
        this.store = store;
        this.capabilities = TraitNames.of(store);
        this.log = log;
        this.text = text;
    }

    public String name() {
        return name;
    }

    public String description() {
        return description;
    }

    /** The addresses of a cluster that is already running; empty if Minos starts the nodes. */
    public Map<String, InetSocketAddress> endpoints() {
        return endpoints;
    }

    /** The log lines that show a crash. */
    public LogRules log() {
        return log;
    }

    /** The file itself. */
    public String text() {
        return text.whole();
    }

    /** The file as every run keeps it, without its secrets. */
    public String copy() {
        return text.copy();
    }

    /** Not API. */
    public Secrets secrets() {
        return text.secrets();
    }

    /** Whether the cluster is already running, so that only the file's own commands can inject faults. */
    public boolean isOnlyDriven() {
        return !endpoints.isEmpty();
    }

    /** Whether the file has neither a command nor endpoints, so that only a Compose file can provide its nodes. */
    public boolean needsCompose() {
        return launch == null && endpoints.isEmpty();
    }

    /** Whether the file gives commands that inject faults into its external cluster. */
    public boolean hasFaultCommands() {
        return !faults.isEmpty();
    }

    /** Why its external cluster cannot have a fault, as the rest of a sentence about the fault; otherwise null. */
    public @Nullable String faultObstacle(Fault fault) {
        return isOnlyDriven() ? faults.obstacle(fault) : null;
    }

    /** The program that must be on this machine; null where none is needed. */
    public @Nullable String program() {
        return launch == null ? null : launch.surroundings().program();
    }

    /** The size of each cluster that can get faults; 0 if the scenario decides. */
    public int nodes() {
        return launch == null ? faults.values().size() : launch.nodes();
    }

    /** Whether this machine has what the nodes need. Runs the file's {@code requires} command, if it has one. */
    public boolean isInstalled() {
        return obstacle() == null;
    }

    /** A sentence that says what this machine lacks to start the nodes; null if nothing. */
    public @Nullable String obstacle() {
        if (needsCompose()) {
            return name + " has neither 'command' nor 'endpoints': give its Compose file with --compose.";
        }
        Surroundings surroundings = launch == null ? new Surroundings("", List.of(), null) : launch.surroundings();
        List<String> programs = new ArrayList<>(launch == null ? List.of() : launch.programs());
        programs.addAll(checks.programs());
        programs.addAll(faults.programs());
        for (String program : programs) {
            if (!surroundings.has(program)) {
                return "The program '" + program + "', which " + name + " needs, is not installed on this machine."
                        + (program.contains(" ") ? " Write 'command' as a list, one entry for each argument." : "")
                        + (launch != null && program.equals(surroundings.program())
                                ? " (" + launch.location() + ")"
                                : "");
            }
        }
        String failure = launch == null || launch.requires().isEmpty() ? null : surroundings.failure(launch.requires());
        return failure == null ? driver.obstacle() : name + " is not installed on this machine: " + failure;
    }

    /** Whether its nodes find each other only by addresses of their own, as they have them inside namespaces. */
    public boolean needsNamespaces() {
        return launch != null && launch.needsNamespaces();
    }

    /** The ports of each node. */
    public List<Port> ports() {
        return ports;
    }

    /** Its read modes, strongest first. */
    public List<ReadMode> readModes() {
        return driver.modes();
    }

    /** As a class would declare them, with names for its promises and limits. */
    public Set<Capability> capabilities() {
        return capabilities;
    }

    /** The node options of scenarios that it supports. */
    public Set<String> options() {
        if (launch == null) {
            return Set.of();
        }
        Set<String> options = new TreeSet<>(launch.arguments().options().keySet());
        options.add(SystemFactory.UPGRADE_OPTION);
        options.add(Builds.ON_RESTART);
        if (launch.convertsElectionTimeout()) {
            options.add(ElectionTimeout.KEY);
        }
        return options;
    }

    /** Not API. */
    public Traits traits() {
        Set<Capability> inCompose = new HashSet<>(store.capabilities());
        operations.forEach((word, operation) -> {
            if (!operation.worksInCompose()) {
                inCompose.remove(Capability.ofOperation(word));
            }
        });
        ElectionTimeout.Range usual = launch == null ? null : launch.election().usual();
        if (!compose().membership()) {
            inCompose.remove(Capability.MEMBERSHIP);
        }
        return new Traits(
                operations.values().stream().map(Operation::fault).toList(),
                operations.values().stream()
                        .filter(one -> one.undo() != null)
                        .map(one -> one.fault().operation())
                        .collect(Collectors.toSet()),
                store,
                store.with(inCompose),
                usual == null ? null : usual.min(),
                launch == null ? null : launch.election().tick(),
                launch == null ? "" : launch.text(),
                launch == null ? "" : launch.upgrade().to(),
                launch != null && launch.upgrade().allowsDowngrade(),
                build -> SecondBuild.at(Objects.requireNonNull(launch), build)
                        .path()
                        .toString());
    }

    /** Null for a cluster that is already running. */
    @Nullable
    public Launch launch() {
        return launch;
    }

    public FaultCommands faults() {
        return faults;
    }

    public Map<String, Operation> operationsByName() {
        return operations;
    }

    public void requireNoFilesOfNodes() throws IOException {
        List<Checks.Check> commands = new ArrayList<>(checks.all());
        operations.values().forEach(operation -> commands.addAll(operation.commands()));
        for (Checks.Check command : commands) {
            command.requireNoFilesOfNodes();
        }
    }

    public ComposeSettings compose() {
        return compose;
    }

    /** The time that its cluster may take to start, which is {@code usual} unless the file has {@code start-within}. */
    public Duration startWithin(Duration usual) {
        return Objects.requireNonNullElse(checks.startWithin(), usual);
    }

    public Checks checks() {
        return checks;
    }

    public Statuses statuses(Connector connector, Nodes nodes) {
        return new Statuses(
                checks, launch, connector, driver.capabilities().contains(Capability.LEADER), nodes, capabilities);
    }

    public StoreAccess access(Connector connector, Nodes nodes, UnaryOperator<DriverClient> wrapper) {
        Map<String, Connector> writers = new HashMap<>();
        writeModes.forEach(
                mode -> writers.put(mode.declared().name(), mode.driver().connect(nodes)));
        return new StoreAccess(
                this,
                store,
                driver,
                writeModes,
                writers,
                connector,
                nodes,
                wrapper,
                new UnexplainedTally(),
                new Primaries());
    }

    public Driver driver() {
        return driver;
    }
}
