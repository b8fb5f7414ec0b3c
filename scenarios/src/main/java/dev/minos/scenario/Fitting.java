package dev.minos.scenario;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.internal.claim.Claims;
import dev.minos.scenario.internal.data.Data;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.fit.AsLog;
import dev.minos.scenario.internal.fit.ClusterSize;
import dev.minos.scenario.internal.fit.Expectations;
import dev.minos.scenario.internal.fit.FaultOmission;
import dev.minos.scenario.internal.fit.FaultSupport;
import dev.minos.scenario.internal.fit.Leaderless;
import dev.minos.scenario.internal.fit.ModeMapping;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.system.SystemFactory;
import dev.minos.system.internal.minos.SafeLease;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.TransactionClaims;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adapts scenarios to what a system declares. Roles become the system's read modes, each expected to give what it
 * claims. What the system does not support is left out and reported; a scenario that would then test nothing does not
 * fit.
 *
 * @param readModes strongest first
 * @param options the node options that it supports
 * @param nodes the size of each of its clusters; 0 if the scenario decides
 */
public record Fitting(List<ReadMode> readModes, Set<Capability> capabilities, Set<String> options, int nodes) {
    /** Node options without which a scenario would test something else. */
    private static final Set<String> POINTS = Set.of("groups", "listeners", "spares");

    public Fitting {
        readModes = List.copyOf(readModes);
        capabilities = Set.copyOf(capabilities);
        options = Set.copyOf(options);
        if (readModes.stream().map(ReadMode::name).distinct().count() < readModes.size()) {
            throw new IllegalArgumentException("two read modes have the same name");
        }
    }

    /** For a system that runs on any number of nodes. */
    public Fitting(List<ReadMode> readModes, Set<Capability> capabilities, Set<String> options) {
        this(readModes, capabilities, options, 0);
    }

    /** For what a class declares. */
    public Fitting(SystemFactory factory) {
        this(factory.readModes(), factory.capabilities(), factory.options());
    }

    /** The adapted scenario, and a few words on each part that was left out. */
    public record Fitted(Scenario scenario, List<String> leftOut) {
        public Fitted {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** Nothing worth running is left of a scenario; the message says why, without a full stop. */
    public static final class UnfitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UnfitException(String message) {
            super(message);
        }
    }

    /** The names of the read modes. */
    public Set<String> modes() {
        return readModes.stream().map(ReadMode::name).collect(Collectors.toUnmodifiableSet());
    }

    /** @throws UnfitException when nothing worth running is left */
    public Fitted of(Scenario written) {
        return of(written, fault -> null);
    }

    /**
     * The same for a system that lacks further faults.
     *
     * @param lacks why it cannot have a fault, as the rest of a sentence about the fault; null if it can
     */
    public Fitted of(Scenario written, Function<Fault, @Nullable String> lacks) {
        Function<Fault, @Nullable String> obstacles = fault -> {
            String obstacle = Alias.in(fault.line()).contains(Alias.BUSIEST)
                    ? "targets the busiest node, which is known only for Maelstrom programs"
                    : lacks.apply(fault);
            return obstacle == null ? FaultSupport.obstacle(fault, capabilities) : obstacle;
        };
        Scenario builtIn = Catalogue.scenario(written.name()).orElse(null);
        Set<String> leftOut = new LinkedHashSet<>();
        if (builtIn != null && builtIn.workload().kind().isOfRegisters() && capabilities.contains(Logs.ONLY)) {
            leftOut.add("registers (the clients send to logs and poll them instead)");
            return of(AsLog.of(written), AsLog.of(builtIn), obstacles, leftOut);
        }
        return of(written, builtIn, obstacles, leftOut);
    }

    private Fitted of(
            Scenario written,
            @Nullable Scenario builtIn,
            Function<Fault, @Nullable String> obstacles,
            Set<String> leftOut) {
        requireWorkload(written);
        Scenario scenario = withPossibleFaults(written, builtIn, obstacles, leftOut);
        requireSchedule(scenario, obstacles);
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
        List<ReadMode> modes = new TransactionClaims(capabilities)
                .applyTo(readModes, scenario.workload().kind().needs());
        ModeMapping mapping = new ModeMapping(scenario, modes, isBuiltIn);
        Workload workload = workload(mapping, leftOut);
        Map<String, String> nodeOptions = nodeOptions(scenario, builtIn != null, leftOut);
        Map<String, Expectation> expectations = expectations(mapping, workload, leftOut);
        Plan plan = plan(scenario, obstacles, leftOut);
        if (ReadMode.withRole(readModes, Role.NODE_LOCAL).isEmpty()) {
            leftOut.add("the final comparison of replicas (it needs a node-local read mode)");
        }
        String until = scenario.until();
        Scenario fitted = ScenarioBuilder.of(scenario, draft -> {
            draft.workload = workload;
            draft.plan = plan;
            draft.until = until != null && mapping.applies(until) ? mapping.name(until) : null;
            draft.stopAt = stopAt(mapping, expectations);
            draft.expectations = expectations;
            draft.nodeOptions = nodeOptions;
        });
        ValueSize size = workload.kind().valueSize();
        int limit = ValueLimits.stated(capabilities, workload);
        if (size.most() > limit) {
            leftOut.add("padding beyond " + limit + " bytes (the system's limit for this workload)");
            fitted = Data.withValueSize(fitted, size.least(), limit);
        }
        return new Fitted(fitted, List.copyOf(leftOut));
    }

    /** The read modes of a generated scenario stand for roles, as those of built-in scenarios do. */
    private static boolean isDrawn(Scenario scenario) {
        return scenario.generated()
                && ReadMode.STANDARD_NAMES.containsAll(scenario.workload().readModes());
    }

    private boolean hasMinosNodes() {
        return capabilities.contains(Capability.MINOS_NODE);
    }

    private void requireWorkload(Scenario scenario) {
        WorkloadKind kind = scenario.workload().kind();
        String workload = "the workload '" + kind.word() + "' of " + scenario.name();
        if (capabilities.contains(Capability.TRANSACTIONS_ONLY) && !kind.needs().contains(Capability.TRANSACTIONS)) {
            throw new UnfitException(workload + " reads and writes single keys, and this system has only transactions");
        }
        if (capabilities.contains(Logs.ONLY) && !kind.needs().contains(Logs.CAPABILITY)) {
            throw new UnfitException(workload + " needs keys with values, and this system has only logs");
        }
        List<String> missing = kind.missing(capabilities).stream()
                .map(Capability::name)
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new UnfitException(workload + " needs the " + (missing.size() == 1 ? "capability " : "capabilities ")
                    + String.join(", ", missing) + ", which this system does not declare");
        }
        for (String name : modes()) {
            if (kind.promises().contains(name)) {
                throw new UnfitException(workload + " reports a result named '" + name
                        + "', and so would this system's read mode of that name");
            }
        }
        for (String word : scenario.workload().readModes()) {
            if (!modes().contains(word) && Role.referredToBy(word).isEmpty()) {
                String hint = Suggestion.of(
                        word, readModes.stream().map(ReadMode::name).toList());
                throw new UnfitException(scenario.name() + " reads in mode '" + word
                        + "', which this system does not have" + (hint.isEmpty() ? "" : " (" + hint.strip() + ")"));
            }
        }
    }

    /** The point of a built-in scenario whose workload is not of registers is that workload, and not any one fault. */
    private Scenario withPossibleFaults(
            Scenario written,
            @Nullable Scenario builtIn,
            Function<Fault, @Nullable String> obstacles,
            Set<String> leftOut) {
        Scenario scenario = nodes == 0 ? written : ClusterSize.of(written, nodes, leftOut::add);
        if (written.breaks() && !scenario.breaks()) {
            throw new UnfitException("no fault of " + written.name() + " applies to a system of "
                    + (nodes == 1 ? "one node" : nodes + " nodes"));
        }
        if (builtIn != null && builtIn.faults().containsAll(written.faults())) {
            if (!hasMinosNodes()) {
                // Another store has other files.
                scenario = FaultOmission.of(scenario, line -> line.replace(" raft/**", ""), any -> true, leftOut::add);
            }
            scenario = capabilities.contains(Capability.LEADER) ? scenario : Leaderless.of(scenario, leftOut::add);
        }
        if (builtIn == null
                || written.workload().kind().isOfRegisters()
                || !withoutConditions(builtIn).containsAll(withoutConditions(written))) {
            return scenario;
        }
        Scenario supported =
                FaultOmission.of(scenario, line -> line, fault -> obstacles.apply(fault) == null, leftOut::add);
        // Without any fault left, the reason is that of the first one.
        return supported.breaks() ? supported : scenario;
    }

    /** A copy of a built-in scenario from a release without conditions is still that scenario. */
    private static List<Step> withoutConditions(Scenario scenario) {
        return scenario.schedule().stream()
                .map(step -> new Step(
                        step.before(), step.faults(), step.hold(), step.drawn(), step.until(), step.on(), List.of()))
                .toList();
    }

    private void requireSchedule(Scenario scenario, Function<Fault, @Nullable String> obstacles) {
        for (Step step : scenario.schedule()) {
            for (String fault : step.faults()) {
                String obstacle = obstacles.apply(Fault.parse(fault));
                obstacle = obstacle == null ? FaultSupport.obstacle(step.on(), capabilities) : obstacle;
                if (obstacle != null) {
                    throw new UnfitException("'" + fault + "' of " + scenario.name() + " " + obstacle);
                }
            }
        }
    }

    /** Without the operations that the system lacks, under its names, and with readers for its other modes. */
    private Workload workload(ModeMapping mapping, Set<String> leftOut) {
        Scenario scenario = mapping.scenario();
        Workload written = scenario.workload();
        List<ClientGroup> groups = new ArrayList<>();
        for (ClientGroup group : written.groups()) {
            Map<OperationKind, Integer> mix = new LinkedHashMap<>();
            group.mix().forEach((kind, weight) -> {
                String word = kind.mode();
                if ((word == null || mapping.applies(word))
                        && capabilities.containsAll(written.kind().needs(kind))) {
                    mix.put(kind, weight);
                } else {
                    leftOut.add(kind.toString());
                }
            });
            if (!mix.isEmpty()) {
                groups.add(new ClientGroup(group.clients(), group.rate(), mix));
            }
        }
        if (groups.isEmpty()
                || (written.hasWriter() && !written.withGroups(groups).hasWriter())) {
            throw new UnfitException("no client of " + scenario.name() + " writes without " + String.join(", ", leftOut)
                    + ", which this system lacks; add 'write' to a mix");
        }
        Workload renamed = written.withGroups(groups).withModesRenamed(mapping::name);
        List<ClientGroup> all = new ArrayList<>(renamed.groups());
        mapping.unnamed().forEach(mode -> all.add(mapping.readers(mode)));
        Workload workload = renamed.withGroups(all);
        if (workload.readModes().isEmpty() && !written.readModes().isEmpty()) {
            throw new UnfitException("this system supports none of the reads of " + scenario.name());
        }
        // The levels in built-in scenarios are those of Minos' own nodes; another system is held to its claims.
        return (mapping.isBuiltIn() && !hasMinosNodes() ? workload.withoutLevels() : workload).on(mapping.modes());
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

    private Map<String, Expectation> expectations(ModeMapping mapping, Workload workload, Set<String> leftOut) {
        Scenario scenario = mapping.scenario();
        // Transactions in that mode do not check their reads when they commit.
        boolean hasSafeLease = capabilities.contains(SafeLease.CAPABILITY)
                && !workload.kind().needs().contains(Capability.TRANSACTIONS)
                && SafeLease.holdsWith(scenario.nodeOptions());
        Map<String, Expectation> expectations =
                new Expectations(mapping, !mapping.isBuiltIn() || hasMinosNodes(), hasSafeLease, leftOut::add).decide();
        expectations.keySet().retainAll(workload.modes());
        if (Expectations.isStrict(scenario.expectations()) && !Expectations.isStrict(expectations)) {
            boolean isDeclaredWeak = mapping.modes().stream()
                    .anyMatch(mode -> !ReadMode.STANDARD.contains(mode) && expectations.containsKey(mode.name()));
            // A search still finds lost writes, invented values, crashes and replicas that differ.
            if (!isDeclaredWeak && !scenario.generated()) {
                throw new UnfitException(scenario.name()
                        + " would have no expectation: none of its reads is in a mode that claims linearizability");
            }
            boolean isClaimDecided = Claims.decidesReadAfterWrite(workload)
                    && mapping.modes().stream()
                            .anyMatch(mode -> mode.guarantee() == Guarantee.READ_AFTER_WRITE
                                    && expectations.containsKey(mode.name()));
            if (!isClaimDecided) {
                leftOut.add("a mode that must be linearizable (violations are reported and do not fail the run)");
            }
        }
        return expectations;
    }

    /** What was drawn is still worth running with one fault less. */
    private Plan plan(Scenario scenario, Function<Fault, @Nullable String> obstacles, Set<String> leftOut) {
        List<String> reasons = new ArrayList<>();
        Plan plan = scenario.plan().retain(step -> {
            String fault = "'" + step.fault().line() + "'";
            boolean isPossible = obstacles.apply(step.fault()) == null;
            if (!isPossible && step.fault() instanceof AdminFault) {
                // Its name may be misspelled, and the plan was written for it.
                throw new UnfitException(fault + " of " + scenario.name() + " " + obstacles.apply(step.fault()));
            }
            String unseen = isPossible ? FaultSupport.obstacle(step.trigger(), capabilities) : null;
            boolean stays = isPossible && unseen == null;
            if (unseen != null) {
                reasons.add(fault + " " + unseen);
            }
            if (!stays) {
                leftOut.add(unseen == null ? fault : fault + " (it " + unseen + ")");
            }
            return stays;
        });
        if (plan.steps().isEmpty() && !scenario.plan().steps().isEmpty()) {
            throw new UnfitException("this system supports none of the faults of " + scenario.name()
                    + (reasons.isEmpty() ? "" : ": " + reasons.get(0)));
        }
        return plan;
    }

    /** A run that stops at a violation also stops at one of a mode that is strict only by its claim. */
    private static Set<String> stopAt(ModeMapping mapping, Map<String, Expectation> expectations) {
        Set<String> written = mapping.scenario().stopAt();
        Set<String> stopAt = new HashSet<>();
        written.stream().filter(mapping::applies).map(mapping::name).forEach(stopAt::add);
        boolean isLost = stopAt.isEmpty();
        Set<String> strictAsWritten = mapping.scenario().expectations().entrySet().stream()
                .filter(entry -> entry.getValue().isStrict() && mapping.applies(entry.getKey()))
                .map(entry -> mapping.name(entry.getKey()))
                .collect(Collectors.toSet());
        expectations.forEach((mode, expected) -> {
            if (!written.isEmpty() && expected.isStrict() && (isLost || !strictAsWritten.contains(mode))) {
                stopAt.add(mode);
            }
        });
        return stopAt;
    }
}
