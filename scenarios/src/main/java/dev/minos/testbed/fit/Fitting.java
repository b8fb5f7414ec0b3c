package dev.minos.testbed.fit;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.system.SystemFactory;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.testbed.builtin.Catalogue;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adapts scenarios to what a system declares. Roles become the system's read modes, each of which must meet its claimed
 * guarantee. What the system does not support is left out and reported; a scenario that would then test nothing does
 * not fit.
 *
 * @param readModes strongest first
 * @param options the node options that the system supports
 * @param nodes the size of each of its clusters; 0 if the scenario decides
 */
public record Fitting(List<ReadMode> readModes, StoreTraits traits, Set<String> options, int nodes) {
    /** Node options without which a scenario would test something else. */
    private static final Set<String> POINTS = Set.of("groups", "listeners", "spares");

    public Fitting {
        readModes = List.copyOf(readModes);
        options = Set.copyOf(options);
        if (readModes.stream().map(ReadMode::name).distinct().count() < readModes.size()) {
            throw new IllegalArgumentException("two read modes have the same name");
        }
    }

    /**
     * Creates a fitting for a system that declares its traits among its capabilities, and runs on any number of nodes.
     */
    public Fitting(List<ReadMode> readModes, Set<Capability> capabilities, Set<String> options) {
        this(readModes, TraitNames.parse(readModes, capabilities), options, 0);
    }

    /** Creates a fitting from the declarations of a factory. */
    public Fitting(SystemFactory factory) {
        this(factory.readModes(), factory.capabilities(), factory.options());
    }

    /** The adapted scenario, and a few words on each part that was left out. */
    public record Fitted(Scenario scenario, List<String> leftOut) {
        public Fitted {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** Thrown if nothing worth running is left of a scenario. The message says why, without a full stop. */
    public static final class UnfitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Set<Promises.Hazard> hazards;

        public UnfitException(String message) {
            this(message, Set.of());
        }

        /** @param hazards the hazards that the scenario needs and the store does not promise to survive */
        public UnfitException(String message, Set<Promises.Hazard> hazards) {
            super(message);
            this.hazards = Set.copyOf(hazards);
        }

        public Set<Promises.Hazard> hazards() {
            return hazards;
        }
    }

    public Set<Capability> capabilities() {
        return traits.capabilities();
    }

    /** @throws UnfitException when nothing worth running is left */
    public Fitted of(Scenario written) {
        return of(written, fault -> null);
    }

    /**
     * Adapts a scenario to the system at a place that rules out further faults.
     *
     * @param lacks returns why a fault is not possible, as the rest of a sentence about it, or null if it is
     */
    public Fitted of(Scenario written, Function<Fault, @Nullable String> lacks) {
        Scenario builtIn = Catalogue.scenario(written.name()).orElse(null);
        Set<String> leftOut = new LinkedHashSet<>();
        if (builtIn != null && builtIn.workload().kind().isOfRegisters() && traits.has(Logs.ONLY)) {
            leftOut.add("registers (the clients send to logs and poll them instead)");
            return of(AsLog.of(written), AsLog.of(builtIn), lacks, leftOut);
        }
        return of(written, builtIn, lacks, leftOut);
    }

    private Fitted of(
            Scenario written,
            @Nullable Scenario builtIn,
            Function<Fault, @Nullable String> lacks,
            Set<String> leftOut) {
        WorkloadFitting clients = new WorkloadFitting(this, leftOut);
        FaultFitting faults = new FaultFitting(this, lacks, leftOut);
        clients.require(written);
        Scenario scenario = faults.of(written, builtIn);
        if (!hasMinosNodes()
                && builtIn != null
                && !builtIn.evidence().isEmpty()
                && builtIn.evidence().equals(scenario.evidence())) {
            throw new UnfitException(scenario.name() + " requires '" + String.join("', '", builtIn.evidence())
                    + "' in the nodes' logs, which only Minos' own nodes write; copy the scenario and"
                    + " change 'evidence'");
        }
        boolean isBuiltIn = isDrawn(scenario)
                || (builtIn != null
                        && builtIn.expectations().equals(ModeMapping.standardExpectations(scenario))
                        && builtIn.workload().levels().equals(ModeMapping.standardLevels(scenario)));
        List<ReadMode> modes =
                traits.modesFor(readModes, scenario.workload().kind().needs());
        ModeMapping mapping = new ModeMapping(scenario, modes, isBuiltIn);
        Workload workload = clients.of(mapping);
        Map<String, String> nodeOptions = nodeOptions(scenario, builtIn != null, leftOut);
        Map<String, Expectation> expectations = Expectations.of(this, mapping, workload, leftOut);
        Plan plan = faults.plan(scenario);
        if (ReadMode.withRole(readModes, Role.NODE_LOCAL).isEmpty()) {
            leftOut.add("the final comparison of replicas (it needs a node-local read mode)");
        }
        String until = scenario.until();
        Scenario fitted = ScenarioBuilder.of(scenario, draft -> {
            draft.workload = workload;
            draft.plan = plan;
            draft.until = until != null && mapping.applies(until) ? mapping.name(until) : null;
            draft.stopAt = Expectations.stopAt(mapping, expectations);
            draft.expectations = expectations;
            draft.nodeOptions = nodeOptions;
        });
        ValueSize size = workload.kind().valueSize();
        int limit = ValueLimits.stated(traits, workload);
        if (size.most() > limit) {
            leftOut.add("padding beyond " + limit + " bytes (the system's limit for this workload)");
            fitted = Data.withValueSize(fitted, size.least(), limit);
        }
        return new Fitted(fitted, List.copyOf(leftOut));
    }

    /**
     * Returns whether the scenario is generated and has standard read modes. These stand for roles, as in built-in
     * scenarios.
     */
    private static boolean isDrawn(Scenario scenario) {
        return scenario.generated()
                && ReadMode.STANDARD_NAMES.containsAll(scenario.workload().readModes());
    }

    public boolean hasMinosNodes() {
        return traits.has(Capability.MINOS_NODE);
    }

    private Map<String, String> nodeOptions(Scenario scenario, boolean isBuiltIn, Set<String> leftOut) {
        Map<String, String> nodeOptions = new LinkedHashMap<>(scenario.nodeOptions());
        nodeOptions.keySet().removeIf(option -> {
            boolean without = !hasMinosNodes() && !options.contains(option);
            if (without && isBuiltIn && POINTS.contains(option)) {
                throw new UnfitException(scenario.name() + " depends on the node option '" + option
                        + "', which this system does not have");
            }
            if (without) {
                leftOut.add("node option " + option);
            }
            return without;
        });
        return nodeOptions;
    }
}
