package dev.minos.testbed.fit;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.system.internal.spi.Logs;
import dev.minos.testbed.log.LogWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the faults of a scenario of registers on a store that has only logs. */
public final class AsLog {
    private AsLog() {}

    /**
     * Returns the scenario with clients that poll instead of reading, and send instead of writing. A scenario that is
     * endless or does not use registers is returned unchanged.
     */
    public static Scenario of(Scenario scenario) {
        Workload old = scenario.workload();
        if (!old.kind().isOfRegisters() || scenario.timing().endless()) {
            return scenario;
        }
        List<ClientGroup> groups = old.groups().stream().map(AsLog::of).toList();
        return ScenarioBuilder.of(scenario, draft -> {
            draft.workload = new Workload(WorkloadKind.of(new LogWorkload()), old.keys(), old.timeout(), groups);
            draft.expectations = new LinkedHashMap<>(scenario.expectations());
            draft.expectations.replaceAll((mode, expected) -> Expectation.KEPT);
            draft.until = null;
            draft.stopAt = Set.of();
        });
    }

    private static ClientGroup of(ClientGroup group) {
        Map<OperationKind, Integer> mix = new LinkedHashMap<>();
        group.mix().forEach((operation, weight) -> {
            String mode = operation.mode();
            mix.merge(
                    mode == null
                            ? OperationKind.of(Logs.SEND)
                            : OperationKind.of(Logs.POLL).inMode(mode),
                    weight,
                    Integer::sum);
        });
        return new ClientGroup(group.clients(), group.rate(), mix);
    }
}
