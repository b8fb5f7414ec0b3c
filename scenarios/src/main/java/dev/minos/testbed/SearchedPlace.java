package dev.minos.testbed;

import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.LinkFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.machine.FaultRow;
import dev.minos.fault.internal.machine.Machine;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.search.SearchedSystem;
import dev.minos.search.generate.Repertoire;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.testbed.fit.FaultSupport;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adapts a {@link Place} to the interface that a search uses. */
public record SearchedPlace(Place place, Systems systems, List<Integer> sizes, Set<String> holdTo, String secondBuild)
        implements SearchedSystem {
    /** @param nodes null for any size that the system allows */
    public static SearchedPlace of(
            Place place, Systems systems, @Nullable Integer nodes, Set<String> holdTo, String secondBuild) {
        int fixed = place.fixedNodes();
        if (fixed > 0 && nodes != null && nodes != fixed) {
            throw new UnusableException("--nodes is " + nodes + ", but this system has " + fixed + ".");
        }
        if (fixed > 0 || nodes != null) {
            return new SearchedPlace(place, systems, List.of(nodes == null ? fixed : nodes), holdTo, secondBuild);
        }
        return new SearchedPlace(
                place,
                systems,
                Repertoire.SIZES.stream()
                        .filter(size -> size <= place.mostNodes())
                        .toList(),
                holdTo,
                secondBuild);
    }

    @Override
    public boolean carriesMessages() {
        return place.carriesMessages();
    }

    @Override
    public StoreTraits traits() {
        return place.fitting().traits();
    }

    @Override
    public List<String> services() {
        return place.coordinators();
    }

    @Override
    public List<AdminFault> operations() {
        return place.store().operations();
    }

    @Override
    public boolean undoes(AdminFault operation) {
        return Stream.ofNullable(place.store().description())
                .anyMatch(description -> description.traits().undone().contains(operation.operation()));
    }

    @Override
    public Set<String> options() {
        return capabilities().contains(Capability.MINOS_NODE)
                ? Repertoire.SETTINGS
                : place.fitting().options();
    }

    @Override
    public Optional<Duration> electionTimeout() {
        // A Compose project sets its own election timeout.
        return Optional.ofNullable(place.store().description())
                .filter(description ->
                        description.options().equals(place.fitting().options()))
                .map(description -> description.traits().electionTimeout());
    }

    @Override
    public Duration tick() {
        return Optional.ofNullable(place.store().description())
                .map(description -> description.traits().tick())
                .orElse(Duration.ZERO);
    }

    @Override
    public Scenario read(Path file) throws IOException {
        return place.read(file);
    }

    @Override
    public Scenario fitted(Scenario scenario) {
        Scenario held = ScenarioBuilder.of(scenario, draft -> draft.holdTo = holdTo);
        try {
            held = Promised.within(held, place, line -> {});
            return place.fitted(UpgradeOptions.naming(secondBuild, held), line -> {});
        } catch (Fitting.UnfitException e) {
            throw new UnfitException(String.valueOf(e.getMessage()), e.hazards());
        }
    }

    @Override
    public @Nullable String obstacle(Fault fault) {
        String ofNetwork = place.needsNamespaces() ? OnlyProxies.REASONS.get(FaultKind.of(fault)) : null;
        if (ofNetwork != null) {
            return ofNetwork + ", and this system has 'network: namespace'";
        }
        return carriesMessages() && fault instanceof LinkFault link && !NodeProgram.bears(link.trouble())
                ? "Maelstrom programs exchange whole messages, without connections"
                : FaultSupport.obstacle(fault, capabilities());
    }

    /** The faults that work on this machine, but not in namespaces. The machine is examined at the first use. */
    private static final class OnlyProxies {
        static final Map<FaultKind, String> REASONS = Machine.faults().stream()
                .filter(row -> row.ability(FaultRow.Place.PROXY).isThere()
                        && !row.ability(FaultRow.Place.NAMESPACE).isThere())
                .collect(Collectors.toMap(
                        row -> FaultKind.of(row.fault()),
                        row -> String.valueOf(
                                        row.ability(FaultRow.Place.NAMESPACE).missing())
                                .replaceFirst(": --network.*", ""),
                        (first, second) -> first));
    }

    @Override
    public @Nullable String obstacle(Trigger trigger) {
        return FaultSupport.obstacle(trigger, capabilities());
    }

    @Override
    public Promises promises() {
        return traits().promises().heldTo(holdTo);
    }
}
