package dev.minos.testbed.fit;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.testbed.fit.Fitting.UnfitException;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adapts the workload of a scenario to a system.
 *
 * @param leftOut receives a few words on each part that is left out
 */
public record WorkloadFitting(Fitting system, Set<String> leftOut) {
    /** Refuses a scenario whose workload the system cannot run at all. */
    public void require(Scenario scenario) {
        WorkloadKind kind = scenario.workload().kind();
        String workload = "the workload '" + kind.word() + "' of " + scenario.name();
        if (system.capabilities().contains(Capability.TRANSACTIONS_ONLY)
                && !kind.needs().contains(Capability.TRANSACTIONS)) {
            throw new UnfitException(workload + " reads and writes single keys, and this system has only transactions");
        }
        if (system.capabilities().contains(Logs.ONLY) && !kind.needs().contains(Logs.CAPABILITY)) {
            throw new UnfitException(workload + " needs keys with values, and this system has only logs");
        }
        List<String> missing = kind.missing(TraitNames.of(system.traits())).stream()
                .map(Capability::name)
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new UnfitException(workload + " needs the " + (missing.size() == 1 ? "capability " : "capabilities ")
                    + String.join(", ", missing) + ", which this system does not declare");
        }
        List<String> modes = system.readModes().stream().map(ReadMode::name).toList();
        for (String name : modes) {
            if (kind.promises().contains(name)) {
                throw new UnfitException(workload + " reports a result named '" + name
                        + "', and so would this system's read mode of that name");
            }
        }
        for (String word : scenario.workload().readModes()) {
            if (!modes.contains(word) && Role.referredToBy(word).isEmpty()) {
                String hint = Suggestion.of(word, modes);
                throw new UnfitException(scenario.name() + " reads in mode '" + word
                        + "', which this system does not have" + (hint.isEmpty() ? "" : " (" + hint.strip() + ")"));
            }
        }
    }

    /** Without the operations that the system lacks, under its names, and with readers for its other modes. */
    public Workload of(ModeMapping mapping) {
        Scenario scenario = mapping.scenario();
        Workload written = scenario.workload();
        List<ClientGroup> groups = new ArrayList<>();
        for (ClientGroup group : written.groups()) {
            Map<OperationKind, Integer> mix = new LinkedHashMap<>();
            group.mix().forEach((kind, weight) -> {
                String word = kind.mode();
                if ((word == null || mapping.applies(word))
                        && system.capabilities().containsAll(written.kind().needs(kind))) {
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
        return (mapping.isBuiltIn() && !system.hasMinosNodes() ? workload.withoutLevels() : workload)
                .on(mapping.modes());
    }
}
