package dev.minos.cli.internal.run;

import dev.minos.cli.UnreadableInputException;
import dev.minos.cli.UsageException;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.support.Services;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioRun;
import dev.minos.system.Build;
import dev.minos.system.MinosFactory;
import dev.minos.system.Rig;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.DescribedSystem;
import dev.minos.system.described.DrivenSystem;
import dev.minos.system.described.ShippedSystems;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.maelstrom.NodeProgram;
import dev.minos.system.internal.maelstrom.Trace;
import dev.minos.system.internal.spi.DeclaredSystem;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a command runs scenarios against. */
public sealed interface SystemChoice
        permits SystemChoice.OnHosts,
                SystemChoice.Minos,
                SystemChoice.Described,
                SystemChoice.Own,
                MaelstromChoice,
                ComposeChoice {
    /** As it is written on the command line. */
    String MINOS = "minos";

    /** What {@code --system} says. */
    static SystemChoice of(String words) throws IOException {
        if (words.equals(MINOS)) {
            return new Minos();
        }
        if (words.endsWith(".yaml") || words.endsWith(".yml")) {
            Path file = Path.of(words);
            if (!Files.isReadable(file)) {
                throw new UsageException("There is no file " + words + ".");
            }
            return described(file);
        }
        if (words.contains(".") && !words.contains("/") && !words.endsWith(".json")) {
            return new Own(words, declared(words, factory(words)));
        }
        List<String> known = new ArrayList<>(List.of(MINOS));
        known.addAll(ShippedSystems.names());
        return new Described(ShippedSystems.named(words)
                .orElseThrow(() -> new UsageException("There is no system '" + words + "'."
                        + Suggestion.of(words, known) + " You can also name a .yaml file or a class.")));
    }

    /** What a recorded run was against. */
    static SystemChoice ofRun(RunDirectory run) throws IOException {
        return ofRun(run, new ComposeOptions());
    }

    /** The same, in another Compose project if the options name one. */
    static SystemChoice ofRun(RunDirectory run, ComposeOptions compose) throws IOException {
        return compose.around(Files.exists(run.hosts()) ? on(run.hosts(), storeOf(run)) : storeOf(run), run);
    }

    /** The same on the hosts that a file names. */
    static SystemChoice on(Path hosts, SystemChoice store) throws IOException {
        if (!Files.isReadable(hosts)) {
            throw new UsageException("There is no file " + hosts + ".");
        }
        try {
            return new OnHosts(store, HostsFile.read(hosts));
        } catch (FileMistakeException e) {
            throw new UnreadableInputException(String.valueOf(e.getMessage()));
        }
    }

    private static SystemChoice storeOf(RunDirectory run) throws IOException {
        if (Files.exists(run.system())) {
            return described(run.system());
        }
        return Files.exists(run.systemClass())
                ? of(Files.readString(run.systemClass()).strip())
                : new Minos();
    }

    private static SystemChoice described(Path file) throws IOException {
        try {
            YamlMap yaml = YamlMap.parse(file.toString(), YamlMap.textOf(file));
            return NodeProgram.isIn(yaml)
                    ? new MaelstromChoice(NodeProgram.read(yaml), Trace.NONE)
                    : new Described(SystemFile.read(file));
        } catch (FileMistakeException e) {
            throw new UnreadableInputException(String.valueOf(e.getMessage()));
        }
    }

    private static SystemFactory factory(String name) {
        try {
            return Class.forName(name)
                    .asSubclass(SystemFactory.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ClassNotFoundException e) {
            throw new UsageException("There is no class " + name + " on the class path; set MINOS_CLASSPATH.");
        } catch (ClassCastException e) {
            throw new UsageException(name + " does not implement " + SystemFactory.class.getName() + ".");
        } catch (ReflectiveOperationException e) {
            throw new UsageException(
                    name + " cannot be instantiated: it needs a public constructor without parameters.");
        }
    }

    /** The factory, if its declaration can be used. */
    private static SystemFactory declared(String name, SystemFactory factory) {
        try {
            if (new Fitting(factory).readModes().isEmpty()) {
                throw new UsageException(name + " declares no read mode: override readModes().");
            }
            return factory;
        } catch (IllegalArgumentException e) {
            throw new UsageException(name + " has an invalid declaration: " + e.getMessage() + ".");
        }
    }

    /** Whether nodes of it work only inside network namespaces. */
    default boolean needsNamespaces() {
        return false;
    }

    /** Whether Minos carries the messages of its nodes, which count from {@code n0} and need no network. */
    default boolean carriesMessages() {
        return false;
    }

    /** Whether nodes of it run on other machines. */
    default boolean isElsewhere() {
        return false;
    }

    /** The targets of faults beside its nodes. */
    default List<String> services() {
        return List.of();
    }

    /** Reads a scenario file; a read mode that the system lacks is a mistake in the file. */
    default Scenario scenario(Path file) throws IOException {
        return ScenarioFile.read(file, fitting().readModes());
    }

    /** What it declares, and so what a scenario has to do without. */
    Fitting fitting();

    /** Why it cannot have a fault although its capabilities allow it, as the rest of a sentence; otherwise null. */
    default @Nullable String faultObstacle(Fault fault) {
        return null;
    }

    SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException;

    default ScenarioRun.Systems systems(long seed, Links links) {
        return (scenario, directory) -> {
            long own = scenario.seedOr(seed);
            Rig rig = Rig.of(scenario.needs());
            Path capture = links == Links.CAPTURED ? directory.packets() : null;
            boolean packets = links.arePackets() || needsNamespaces();
            return make(scenario, directory, own, packets ? rig.withPackets(capture) : rig);
        };
    }

    /**
     * The scenario as this system can bear it; what had to be left out is told.
     *
     * @throws Fitting.UnfitException when nothing worth running is left of it
     */
    default Scenario fitted(Scenario scenario, Consumer<String> told) {
        ComposeChoice.require(scenario, fault -> Services.problem(fault, services()));
        Fitting.Fitted fitted = fitting().of(scenario, this::faultObstacle);
        if (!fitted.leftOut().isEmpty()) {
            told.accept(scenario.name() + " without " + String.join(", ", fitted.leftOut()));
        }
        return fitted.scenario();
    }

    /** A store on hosts of somebody's own. */
    record OnHosts(SystemChoice store, HostsFile hosts) implements SystemChoice {
        public OnHosts {
            if (store instanceof ComposeChoice) {
                throw new UsageException("--compose runs on this machine: omit --hosts.");
            }
            if (store.carriesMessages()) {
                throw new UsageException("Maelstrom node programs run on this machine: omit --hosts.");
            }
            if (store instanceof Described described && described.description().isOnlyDriven()) {
                throw new UsageException("--hosts starts nodes, but this system is an external cluster.");
            }
        }

        @Override
        public boolean isElsewhere() {
            return true;
        }

        @Override
        public Scenario scenario(Path file) throws IOException {
            return store.scenario(file);
        }

        @Override
        public Fitting fitting() {
            return store.fitting();
        }

        @Override
        public Scenario fitted(Scenario scenario, Consumer<String> told) {
            Scenario fitted = store.fitted(scenario, told);
            if (fitted.nodes() > hosts.hosts().size()) {
                throw new UsageException(scenario.name() + " needs " + fitted.nodes() + " nodes, but there are "
                        + hosts.hosts().size() + " hosts: use --nodes "
                        + hosts.hosts().size() + ".");
            }
            return fitted;
        }

        @Override
        public ScenarioRun.Systems systems(long seed, Links links) {
            return new ScenarioRun.Systems() {
                @Override
                public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
                    return OnHosts.this.make(scenario, directory, scenario.seedOr(seed), Rig.plain());
                }

                /** What a host lacks is known when it is asked for it. */
                @Override
                public @Nullable String obstacle(Set<Need> needs) {
                    return null;
                }
            };
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            Files.writeString(directory.hosts(), hosts.text());
            return store.make(scenario, directory, seed, Rig.on(hosts, scenario.needs()));
        }
    }

    /** Minos' own nodes. */
    record Minos() implements SystemChoice {
        private static final SystemFactory FACTORY = new MinosFactory();

        @Override
        public Fitting fitting() {
            return new Fitting(FACTORY);
        }

        /** Also checks the node options. */
        @Override
        public Scenario scenario(Path file) throws IOException {
            return ScenarioFile.readForMinos(file);
        }

        @Override
        public Scenario fitted(Scenario scenario, Consumer<String> told) {
            String upgrade = scenario.nodeOptions().getOrDefault(Build.UPGRADE, "");
            try {
                if (!upgrade.isBlank()) {
                    told.accept(scenario.name() + " restarts nodes from "
                            + Build.at(upgrade).classPath().split(File.pathSeparator, 2)[0] + " ...");
                }
            } catch (IllegalArgumentException e) {
                throw new UsageException(String.valueOf(e.getMessage()));
            }
            return SystemChoice.super.fitted(scenario, told);
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            return FACTORY.make(scenario.nodes(), directory.nodes(), scenario.nodeOptions(), seed, rig);
        }
    }

    /** Somebody's store, from a file. */
    record Described(SystemDescription description) implements SystemChoice {
        @Override
        public boolean needsNamespaces() {
            return description.needsNamespaces();
        }

        @Override
        public @Nullable String faultObstacle(Fault fault) {
            return description.faultObstacle(fault);
        }

        @Override
        public Fitting fitting() {
            return new Fitting(
                    description.readModes(), description.capabilities(), description.options(), description.nodes());
        }

        @Override
        public Scenario fitted(Scenario scenario, Consumer<String> told) {
            if (!description.isOnlyDriven() || (scenario.breaks() && description.hasFaultCommands())) {
                return SystemChoice.super.fitted(scenario, told);
            }
            if (scenario.breaks()) {
                throw new Fitting.UnfitException(description.name() + " is an external cluster, and '" + scenario.name()
                        + "' injects faults; run a scenario without faults, such as 'healthy', or give commands"
                        + " under 'faults'");
            }
            Scenario fitted = SystemChoice.super.fitted(scenario, told);
            return fitted.withNodes(description.endpoints().size())
                    .withClients(scenario.workload().clients());
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            String obstacle = rig.hosts() == null ? description.obstacle() : null;
            if (obstacle != null) {
                throw new IOException(obstacle);
            }
            Files.writeString(directory.system(), description.text());
            return description.isOnlyDriven()
                    ? new DrivenSystem(description)
                    : new DescribedSystem(
                            description, scenario.nodes(), directory.nodes(), scenario.nodeOptions(), seed, rig);
        }
    }

    /** A store that its user's own class starts and asks. */
    record Own(String name, SystemFactory factory) implements SystemChoice {
        @Override
        public Fitting fitting() {
            return new Fitting(factory);
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            Files.writeString(directory.systemClass(), name + "\n");
            return DeclaredSystem.of(
                    factory.make(scenario.nodes(), directory.nodes(), scenario.nodeOptions(), seed, rig), factory);
        }
    }
}
