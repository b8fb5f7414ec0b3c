package dev.minos.scenario.internal.describe.file;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.Thrown;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the {@code workload} of a scenario file. */
public record WorkloadReader(WorkloadKind kind, @Nullable List<ReadMode> modes) {
    public static final List<String> GROUP_KEYS = List.of("count", "rate", "mix");
    public static final Range TIMEOUT = new Range("timeout", 250, 3_000, 10_000);

    /** This rate stands for a closed loop in a range. */
    public static final int CLOSED_LOOP = 500;

    /** A verdict needs a request during every fault of more than 250 ms. */
    public static final Range RATE = new Range("rate", 5, 50, CLOSED_LOOP);

    private static final Pattern MODE = Pattern.compile("[a-z0-9][a-z0-9_-]*");

    /** @param modes the read modes of the system; null accepts any name */
    public static Workload read(YamlMap yaml, @Nullable List<ReadMode> modes) {
        WorkloadReader reader = new WorkloadReader(kind(yaml), modes);
        List<ClientGroup> groups =
                yaml.maps("clients").stream().map(reader::group).toList();
        if (groups.isEmpty()) {
            throw yaml.mistake("clients", "List at least one client.");
        }
        Duration timeout = yaml.has("timeout") ? Fields.positive(yaml, "timeout") : Duration.ofMillis(TIMEOUT.usual());
        return new Workload(reader.kind, yaml.number("keys", 1), timeout, groups);
    }

    /** Returns the ranges of a workload and of its groups of clients by key, in the order in which to apply them. */
    public static Map<String, Range> ranges(WorkloadKind kind) {
        Map<String, Range> all = new LinkedHashMap<>();
        // Each isolation level gets as many clients again, and servers limit their connections.
        Range count = new Range("count", 1, 12, kind.needs().contains(Capability.TRANSACTIONS) ? 32 : 64);
        List.of(TIMEOUT, count, RATE, new Range(ValueSize.KEY, 32, 96 << 10, 256 << 10))
                .forEach(range -> all.put(range.key(), range));
        kind.ranges().forEach(range -> all.put(range.key(), range));
        return all;
    }

    private static WorkloadKind kind(YamlMap yaml) {
        String word = yaml.has("kind") ? yaml.text("kind") : RegisterWorkload.KIND.word();
        WorkloadKind kind;
        try {
            kind = WorkloadKinds.load().require(word);
        } catch (IllegalStateException e) {
            throw yaml.mistake("kind", Reason.of(e));
        }
        List<String> keys = new ArrayList<>(WorkloadKinds.COMMON_KEYS);
        keys.addAll(kind.settingKeys());
        return configured(kind, yaml.allowing(keys));
    }

    /** Returns the workload with the settings that this map gives. */
    public static WorkloadKind configured(WorkloadKind kind, YamlMap yaml) {
        WorkloadKind configured;
        Set<String> reported;
        try {
            configured = kind.with(yaml);
            reported = configured.settings().keySet();
        } catch (FileMistakeException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw yaml.mistake(
                    "kind", "Reading its settings, the workload '" + kind.word() + "' threw " + Thrown.text(e) + ".");
        }
        for (String key : kind.settingKeys()) {
            if (yaml.has(key) && !reported.contains(key)) {
                throw yaml.mistake(
                        key,
                        "The workload '" + kind.word() + "' does not return '" + key
                                + "' from settings(), so a replay or a later check would use another value.");
            }
        }
        return configured;
    }

    private ClientGroup group(YamlMap group) {
        YamlMap yaml = group.allowing(GROUP_KEYS).map("mix");
        if (yaml.keys().isEmpty()) {
            throw group.mistake("mix", "These clients have no operations: add some, such as 'write: 1'.");
        }
        Map<OperationKind, Integer> mix = new LinkedHashMap<>();
        for (String word : yaml.keys()) {
            OperationKind operation = operation(word);
            if (operation == null) {
                String where = kind.equals(RegisterWorkload.KIND) ? "" : " in the workload '" + kind.word() + "'";
                throw yaml.mistake(
                        word, "There is no operation '" + word + "'" + where + "." + Suggestion.of(word, words()));
            }
            mix.put(operation, yaml.number(word, 1));
        }
        String conflict = kind.conflict(mix.keySet());
        if (conflict != null) {
            throw yaml.mistake(yaml.keys().iterator().next(), conflict);
        }
        return new ClientGroup(group.number("count", 1), rate(group), mix);
    }

    private static double rate(YamlMap group) {
        String text = group.has("rate") ? group.text("rate") : "0";
        if (!text.matches("\\+?(\\d{1,10}(\\.\\d{0,6})?|\\.\\d{1,6})")) {
            throw group.mistake("rate", "'rate' is '" + text + "', expected operations per second, such as 50 or 0.5.");
        }
        return Double.parseDouble(text);
    }

    /**
     * Parses {@code NAME} or {@code MODE-NAME}, or returns null. Both parts may contain dashes, and the longest name
     * wins.
     */
    private @Nullable OperationKind operation(String word) {
        if (kind.operations().contains(word)) {
            return OperationKind.of(word);
        }
        for (int dash = word.indexOf('-'); dash >= 0; dash = word.indexOf('-', dash + 1)) {
            String mode = word.substring(0, dash);
            String name = word.substring(dash + 1);
            if (kind.modalOperations().contains(name) && isMode(mode)) {
                return OperationKind.of(name).inMode(mode);
            }
        }
        return null;
    }

    /**
     * Returns whether the word can name a read mode. A role passes even if the system has no mode for it: such clients
     * are left out when the scenario is adapted.
     */
    private boolean isMode(String word) {
        boolean isTaken = word.equals(Workload.WRITE) || kind.promises().contains(word);
        return MODE.matcher(word).matches()
                && !isTaken
                && (modes == null
                        || ReadMode.named(modes, word).isPresent()
                        || ReadMode.Role.referredToBy(word).isPresent());
    }

    /** Returns what a mix may name. */
    private List<String> words() {
        List<String> names = new ArrayList<>();
        Objects.requireNonNullElse(modes, ReadMode.STANDARD).forEach(mode -> names.add(mode.name()));
        Arrays.stream(ReadMode.Role.values())
                .filter(role -> role != ReadMode.Role.OTHER)
                .forEach(role -> names.add(role.text()));
        Set<String> words = new LinkedHashSet<>(new TreeSet<>(kind.operations()));
        for (String operation : new TreeSet<>(kind.modalOperations())) {
            names.forEach(mode -> words.add(mode + "-" + operation));
        }
        return List.copyOf(words);
    }
}
