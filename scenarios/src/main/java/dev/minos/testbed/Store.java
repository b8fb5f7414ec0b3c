package dev.minos.testbed;

import dev.minos.drivers.ComposedSystem;
import dev.minos.drivers.DescribedSystem;
import dev.minos.drivers.compose.ProjectLayout;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.fault.AdminFault;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Rig;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.DeclaredSystem;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.testbed.fit.FaultSupport;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testbed.maelstrom.MaelstromWorkload;
import dev.minos.testbed.minos.Build;
import dev.minos.testbed.minos.ComposedMinos;
import dev.minos.testbed.minos.MinosFactory;
import dev.minos.testbed.minos.Priming;
import dev.minos.testbed.minos.SafeLease;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The system that is tested: its read modes and capabilities, and how its nodes are started and sent requests. */
public interface Store {
    /** Returns the read modes, capabilities and options that the store declares. */
    Fitting fitting();

    /**
     * Creates a cluster on this rig without starting it, and writes to the directory what {@link Places#ofRun} needs.
     */
    SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException;

    /** Reads a scenario file; a read mode that the store lacks is a mistake in the file. */
    default Scenario read(Path file) throws IOException {
        return ScenarioFile.read(file, fitting().readModes());
    }

    /** Checks the node options of a scenario before anything starts. */
    default void check(Scenario scenario, Consumer<String> told) {}

    /** Returns the store's system file, or null if it has none. */
    default @Nullable SystemDescription description() {
        return null;
    }

    default Secrets secrets() {
        SystemDescription description = description();
        return description == null ? Secrets.NONE : description.secrets();
    }

    /** Returns the administrative operations that the store's system file describes. */
    default List<AdminFault> operations() {
        SystemDescription description = description();
        return description == null ? List.of() : description.traits().operations();
    }

    /** Returns whether all of the store's state is in its nodes, so that a cluster can serve another scenario. */
    default boolean isReusable() {
        return true;
    }

    /** @param nodes the values of {@code --compose-nodes} */
    default ComposeProject.Contents inContainers(List<String> nodes) {
        throw new UnusableException(ComposeProject.UNSUPPORTED);
    }

    /** Minos' own nodes. */
    record Minos() implements Store {
        private static final SystemFactory FACTORY = new MinosFactory();
        /**
         * Up to so many nodes keep their leader under a fitted load, without the longer election timeout that test
         * clusters get.
         */
        private static final int FEW_NODES = 3;

        private static final String NODES_OWN_ELECTION_TIMEOUT = "350ms..700ms";

        @Override
        public Fitting fitting() {
            Set<Capability> capabilities = new HashSet<>(FACTORY.capabilities());
            capabilities.add(SafeLease.CAPABILITY);
            return new Fitting(FACTORY.readModes(), capabilities, FACTORY.options());
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            Map<String, String> options = new LinkedHashMap<>(scenario.nodeOptions());
            if (scenario.load() != null && scenario.nodes() <= FEW_NODES && !options.containsKey("election-timeout")) {
                options.put("election-timeout", NODES_OWN_ELECTION_TIMEOUT);
                // Only registers get priming, because other workloads could see its keys in a watch or a range scan.
                options.put(
                        Priming.OPTION,
                        String.valueOf(scenario.workload().kind().isOfRegisters()));
            }
            return FACTORY.make(scenario.nodes(), directory.nodes(), options, seed, rig);
        }

        @Override
        public Scenario read(Path file) throws IOException {
            return ScenarioFile.readForMinos(file);
        }

        @Override
        public void check(Scenario scenario, Consumer<String> told) {
            String upgrade = scenario.nodeOptions().getOrDefault(Build.UPGRADE, "");
            try {
                if (!upgrade.isBlank()) {
                    told.accept(scenario.name() + " restarts nodes from "
                            + Build.at(upgrade).classPath().split(File.pathSeparator, 2)[0] + " ...");
                }
            } catch (IllegalArgumentException e) {
                throw new UnusableException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public ComposeProject.Contents inContainers(List<String> nodes) {
            return new ComposeProject.Contents(
                    new ProjectLayout.Store(Places.MINOS, Map.of("http", 8080), nodes),
                    TraitNames.parse(FACTORY.readModes(), ComposedMinos.CAPABILITIES),
                    ComposedMinos::new);
        }
    }

    /** A store that a system file describes. */
    record Described(SystemDescription description) implements Store {
        @Override
        public Fitting fitting() {
            return new Fitting(
                    description.readModes(),
                    FaultSupport.restricted(description.traits().store(), description.log()),
                    description.options(),
                    description.nodes());
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            keep(directory, rig.hosts() == null ? description.obstacle() : null, description.copy());
            return new DescribedSystem(
                    description, scenario.nodes(), directory.nodes(), scenario.nodeOptions(), seed, rig);
        }

        @Override
        public ComposeProject.Contents inContainers(List<String> nodes) {
            return new ComposeProject.Contents(
                    ComposedSystem.store(description, nodes),
                    description.traits().inCompose(),
                    site -> new ComposedSystem(description, site));
        }
    }

    /** A store that the user's own {@link SystemFactory} starts and connects to. */
    record Own(String name, SystemFactory factory, Fitting fitting) implements Store {
        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            Files.writeString(directory.systemClass(), name + "\n");
            return DeclaredSystem.of(
                    factory.make(scenario.nodes(), directory.nodes(), scenario.nodeOptions(), seed, rig), factory);
        }

        @Override
        public boolean isReusable() {
            return false;
        }
    }

    /** A Maelstrom node program. */
    record Program(NodeProgram program) implements Store {
        @Override
        public Fitting fitting() {
            ReadMode mode = MaelstromWorkload.mode(WorkloadKind.of(new MaelstromWorkload()));
            return new Fitting(List.of(mode), NodeProgram.CAPABILITIES, Set.of());
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
            keep(directory, program.obstacle(), program.text());
            WorkloadKind kind = scenario.workload().kind();
            if (!kind.word().equals(MaelstromWorkload.WORD)) {
                throw new IOException("A Maelstrom node program needs the workload 'maelstrom'.");
            }
            return program.cluster(scenario.nodes(), directory, MaelstromWorkload.mode(kind), seed);
        }

        /** Reads a scenario without checking the names of its nodes, which the place does. */
        @Override
        public Scenario read(Path file) throws IOException {
            return ScenarioFile.readRecorded(file);
        }
    }

    /** Saves the text as the run's system file. It throws instead if {@code obstacle} says why the nodes cannot start here. */
    static void keep(RunDirectory directory, @Nullable String obstacle, String text) throws IOException {
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        Files.writeString(directory.system(), text);
    }
}
