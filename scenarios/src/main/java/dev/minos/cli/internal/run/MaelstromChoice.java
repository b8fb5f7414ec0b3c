package dev.minos.cli.internal.run;

import dev.minos.fault.Alias;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Scope;
import dev.minos.fault.Trigger;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.file.ScenarioReader;
import dev.minos.scenario.internal.fit.FaultSupport;
import dev.minos.scenario.internal.maelstrom.MaelstromWorkload;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.maelstrom.MaelstromSystem;
import dev.minos.system.internal.maelstrom.NodeProgram;
import dev.minos.system.internal.maelstrom.Trace;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Maelstrom node program. Its nodes count from {@code n0}, and its faults need no namespaces. */
record MaelstromChoice(NodeProgram program, Trace trace) implements SystemChoice {
    @Override
    public boolean carriesMessages() {
        return true;
    }

    @Override
    public Fitting fitting() {
        return new Fitting(
                List.of(MaelstromWorkload.mode(WorkloadKind.of(new MaelstromWorkload()))),
                MaelstromSystem.CAPABILITIES,
                Set.of());
    }

    /** The names of nodes are checked by {@link #fitted}. */
    @Override
    public Scenario scenario(Path file) throws IOException {
        return ScenarioReader.readRecorded(YamlMap.parse(file.toString(), YamlMap.textOf(file)));
    }

    @Override
    public Scenario fitted(Scenario scenario, Consumer<String> told) {
        if (!scenario.workload().kind().word().equals(MaelstromWorkload.WORD)) {
            throw new Fitting.UnfitException("a Maelstrom node program needs the workload 'maelstrom', which "
                    + scenario.name() + " does not have; use 'minos maelstrom'");
        }
        Stream.concat(
                        scenario.plan().steps().stream().map(Plan.Step::fault),
                        scenario.schedule().stream()
                                .flatMap(step -> step.faults().stream())
                                .map(Fault::parse))
                .forEach(fault -> require(fault, scenario));
        for (Trigger trigger : scenario.triggers()) {
            String obstacle = FaultSupport.obstacle(trigger, MaelstromSystem.CAPABILITIES);
            if (obstacle != null) {
                throw new Fitting.UnfitException("a step of " + scenario.name() + " " + obstacle);
            }
        }
        return scenario;
    }

    private static void require(Fault fault, Scenario scenario) {
        String start = "'" + fault.line() + "' of " + scenario.name() + " ";
        String obstacle = FaultSupport.obstacle(fault, MaelstromSystem.CAPABILITIES);
        if (obstacle != null) {
            throw new Fitting.UnfitException(start + obstacle);
        }
        try {
            List<String> nodes = MaelstromSystem.names(scenario.nodes());
            // Which node an alias means shows only in the run.
            fault.resolve(new Scope(
                    nodes,
                    () -> null,
                    new Random(0),
                    alias -> nodes.get(alias.equals(Alias.IT) ? 0 : nodes.size() - 1)));
        } catch (CannotInjectException e) {
            throw new Fitting.UnfitException(start + "cannot be applied: " + e.getMessage());
        }
    }

    @Override
    public ScenarioRun.Systems systems(long seed, Links links) {
        return new ScenarioRun.Systems() {
            @Override
            public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
                return MaelstromChoice.this.make(scenario, directory, scenario.seedOr(seed), Rig.plain());
            }

            @Override
            public @Nullable String obstacle(Set<Need> needs) {
                return Set.of(Need.PACKETS).containsAll(needs) ? null : "Maelstrom nodes have no disk or clock faults";
            }

            @Override
            public boolean reportsLeader() {
                return false;
            }
        };
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Rig rig) throws IOException {
        String obstacle = program.obstacle();
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        WorkloadKind kind = scenario.workload().kind();
        if (!kind.word().equals(MaelstromWorkload.WORD)) {
            throw new IOException("A Maelstrom node program needs the workload 'maelstrom'.");
        }
        Files.writeString(directory.system(), program.text());
        Path work = directory.path().resolve("work");
        return new MaelstromSystem(
                program,
                new MaelstromSystem.Setup(
                        scenario.nodes(), directory.nodes(), work, MaelstromWorkload.mode(kind), seed, trace));
    }
}
