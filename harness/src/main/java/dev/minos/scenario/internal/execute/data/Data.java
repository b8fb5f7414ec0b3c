package dev.minos.scenario.internal.execute.data;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes the data of a scenario. A choice that its workload does not have leaves it as it is. */
public final class Data {
    public static final String WRITES_PER_KEY = "writes-per-key";
    public static final String MAX_STEPS = "max-steps";

    /** The settings that change the data, and not what is demanded of the store. */
    public static final List<String> SETTINGS =
            List.of(ValueSize.KEY, WRITES_PER_KEY, MAX_STEPS, "ttl", "limit", "balance");

    private Data() {}

    /** Returns the scenario with values of these sizes, in bytes. A {@code most} of 0 removes the padding. */
    public static Scenario withValueSize(Scenario scenario, int least, int most) {
        return with(scenario, ValueSize.KEY, most == 0 ? null : Math.min(least, most) + ".." + most);
    }

    /** Sets the number of keys, a setting or the share of an operation, in the units of a {@link Range}. */
    public static Scenario with(Scenario scenario, String key, int value) {
        Workload old = scenario.workload();
        WorkloadKind kind = old.kind();
        if (kind.operations().contains(key)) {
            List<ClientGroup> groups = old.groups().stream()
                    .map(group -> withShare(group, kind, OperationKind.of(key), value))
                    .toList();
            return ScenarioBuilder.of(scenario, draft -> draft.workload = old.withGroups(groups));
        }
        String unit = kind.settings().getOrDefault(key, "").endsWith("s") ? "ms" : "";
        return key.equals("keys") ? with(scenario, kind, value) : with(scenario, key, value + unit);
    }

    private static ClientGroup withShare(ClientGroup group, WorkloadKind kind, OperationKind chosen, int percent) {
        Map<OperationKind, Integer> others = new LinkedHashMap<>(group.mix());
        others.remove(chosen);
        int total = others.values().stream().mapToInt(weight -> weight).sum();
        Map<OperationKind, Integer> mix = new LinkedHashMap<>();
        others.forEach((operation, weight) -> {
            int taken = kind.writes(operation.name()) ? percent : 0;
            mix.put(operation, Math.max(1, weight * (100 - taken) / total));
            mix.merge(chosen, weight * taken / total, Integer::sum);
        });
        mix.remove(chosen, 0);
        return mix.isEmpty() ? group : new ClientGroup(group.clients(), group.rate(), mix);
    }

    private static Scenario with(Scenario scenario, String key, @Nullable String value) {
        WorkloadKind kind = scenario.workload().kind();
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        kind.settings().forEach(settings::put);
        String text = (value == null ? settings.without(key) : settings.put(key, value)).toString();
        return kind.settingKeys().contains(key)
                ? with(
                        scenario,
                        kind.with(YamlMap.parse("settings", text)),
                        scenario.workload().keys())
                : scenario;
    }

    private static Scenario with(Scenario scenario, WorkloadKind kind, int keys) {
        Workload old = scenario.workload();
        Workload changed = new Workload(
                kind, keys, old.timeout(), old.groups(), old.levels(), old.systemModes(), old.maxStaleness());
        return ScenarioBuilder.of(scenario, draft -> draft.workload = changed);
    }
}
