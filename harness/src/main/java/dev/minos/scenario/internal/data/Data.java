package dev.minos.scenario.internal.data;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes the data of a scenario. A choice that its workload does not have leaves it as it is. */
public final class Data {
    static final String WRITES_PER_KEY = "writes-per-key";
    static final String MAX_STEPS = "max-steps";

    /** The settings that change the data, and not what is demanded of the store. */
    public static final List<String> SETTINGS = List.of(ValueSize.KEY, WRITES_PER_KEY, MAX_STEPS);

    private Data() {}

    /** In bytes; a {@code most} of 0 removes the padding. */
    public static Scenario withValueSize(Scenario scenario, int least, int most) {
        return with(scenario, ValueSize.KEY, most == 0 ? null : Math.min(least, most) + ".." + most);
    }

    public static Scenario withWritesPerKey(Scenario scenario, int writes) {
        return with(scenario, WRITES_PER_KEY, String.valueOf(writes));
    }

    public static Scenario withMaxSteps(Scenario scenario, int steps) {
        return with(scenario, MAX_STEPS, String.valueOf(steps));
    }

    public static Scenario withKeys(Scenario scenario, int keys) {
        WorkloadKind kind = scenario.workload().kind();
        return with(scenario, kind, kind.word().equals("bank") ? Math.max(2, Math.min(100, keys)) : keys);
    }

    /** Makes this share of each group's changes deletes; below 100. */
    public static Scenario withDeletes(Scenario scenario, int percent) {
        Workload old = scenario.workload();
        OperationKind delete = OperationKind.of(old.kind().operations().contains("remove") ? "remove" : "delete");
        List<ClientGroup> groups = old.groups().stream()
                .map(group -> {
                    Map<OperationKind, Integer> mix = new LinkedHashMap<>();
                    group.mix().forEach((operation, weight) -> {
                        int deletes = old.kind().writes(operation.name()) ? weight * percent : 0;
                        mix.merge(operation, operation.equals(delete) ? 0 : weight * 100 - deletes, Integer::sum);
                        mix.merge(delete, deletes, Integer::sum);
                    });
                    mix.remove(delete, 0);
                    return mix.isEmpty() ? group : new ClientGroup(group.clients(), group.rate(), mix);
                })
                .toList();
        return old.kind().operations().contains(delete.name())
                ? ScenarioBuilder.of(scenario, draft -> draft.workload = old.withGroups(groups))
                : scenario;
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
