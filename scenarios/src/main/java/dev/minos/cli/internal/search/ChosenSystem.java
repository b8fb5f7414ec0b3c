package dev.minos.cli.internal.search;

import dev.minos.cli.UsageException;
import dev.minos.cli.internal.run.SystemChoice;
import dev.minos.fault.Fault;
import dev.minos.fault.Trigger;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.fit.FaultSupport;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.search.internal.SearchedSystem;
import dev.minos.system.Capability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The system that the command line names, as a search sees it. */
public record ChosenSystem(SystemChoice choice, ScenarioRun.Systems systems, List<Integer> sizes)
        implements SearchedSystem {
    /** @param nodes null for any size that the system allows */
    public static ChosenSystem of(SystemChoice choice, ScenarioRun.Systems systems, @Nullable Integer nodes) {
        int fixed = choice instanceof SystemChoice.Described described && isExternal(choice)
                ? described.description().endpoints().size()
                : choice.fitting().nodes();
        if (fixed > 0 && nodes != null && nodes != fixed) {
            throw new UsageException("--nodes is " + nodes + ", but this system has " + fixed + ".");
        }
        if (fixed > 0 || nodes != null) {
            return new ChosenSystem(choice, systems, List.of(nodes == null ? fixed : nodes));
        }
        int most = choice instanceof SystemChoice.OnHosts remote
                ? remote.hosts().hosts().size()
                : Integer.MAX_VALUE;
        return new ChosenSystem(
                choice,
                systems,
                Repertoire.SIZES.stream().filter(size -> size <= most).toList());
    }

    static boolean isExternal(SystemChoice choice) {
        return choice instanceof SystemChoice.Described described
                && described.description().isOnlyDriven();
    }

    @Override
    public boolean carriesMessages() {
        return choice.carriesMessages();
    }

    @Override
    public Set<Capability> capabilities() {
        return choice.fitting().capabilities();
    }

    @Override
    public Set<String> options() {
        return capabilities().contains(Capability.MINOS_NODE)
                ? Repertoire.SETTINGS
                : choice.fitting().options();
    }

    @Override
    public Optional<Duration> electionTimeout() {
        return choice instanceof SystemChoice.Described described
                ? described.description().electionTimeout()
                : Optional.empty();
    }

    @Override
    public Scenario read(Path file) throws IOException {
        return choice.scenario(file);
    }

    @Override
    public Scenario fitted(Scenario scenario) {
        try {
            return choice.fitted(scenario, line -> {});
        } catch (Fitting.UnfitException e) {
            throw new UnfitException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public @Nullable String obstacle(Fault fault) {
        return FaultSupport.obstacle(fault, capabilities());
    }

    @Override
    public @Nullable String obstacle(Trigger trigger) {
        return FaultSupport.obstacle(trigger, capabilities());
    }
}
