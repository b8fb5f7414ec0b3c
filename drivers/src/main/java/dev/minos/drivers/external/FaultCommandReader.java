package dev.minos.drivers.external;

import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.external.FaultCommands.Action;
import dev.minos.drivers.file.LaunchReader;
import dev.minos.drivers.launch.Checks;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads {@code faults}. */
public final class FaultCommandReader {
    public static final List<String> KEYS =
            Fields.concat(Stream.of(Action.values()).map(Action::key).toList(), List.of("nodes", "timeout"));

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private FaultCommandReader() {}

    public static FaultCommands read(YamlMap file, Endpoints endpoints) {
        YamlMap yaml = file.map("faults").allowing(KEYS);
        List<String> nodes = IntStream.rangeClosed(1, endpoints.names().size())
                .mapToObj(number -> "n" + number)
                .toList();
        if (!nodes.equals(endpoints.names())) {
            throw file.mistake(
                    "endpoints",
                    "With 'faults', name the endpoints " + String.join(", ", nodes)
                            + ", as scenarios do. Other names for commands go under 'faults.nodes'.");
        }
        Map<String, Map<String, String>> values = values(yaml, endpoints);
        List<String> own = Objects.requireNonNull(values.get("n1")).keySet().stream()
                .sorted()
                .toList();
        Map<Action, Checks.Check> commands = new EnumMap<>(Action.class);
        for (Action action : Action.values()) {
            if (yaml.has(action.key())) {
                List<Template> command = LaunchReader.command(yaml, action.key(), placeholders(action, own));
                commands.put(action, new Checks.Check(action.key(), command, yaml.location(action.key())));
            }
        }
        if (commands.isEmpty()) {
            throw file.mistake("faults", "Give 'kill' and 'start', 'pause' and 'resume', or 'partition' and 'heal'.");
        }
        Duration timeout = yaml.duration("timeout", TIMEOUT);
        if (timeout.isZero()) {
            throw yaml.mistake("timeout", "'timeout' must be greater than zero.");
        }
        FaultCommands faults = new FaultCommands(commands, values, timeout);
        requireFit(yaml, faults);
        return faults;
    }

    private static List<String> placeholders(Action action, List<String> own) {
        List<String> names = new ArrayList<>(own);
        names.add("here");
        if (action == Action.PARTITION || action == Action.HEAL || action == Action.REACHES) {
            own.forEach(name -> names.add(FaultCommands.PEER + name));
        }
        return names;
    }

    private static Map<String, Map<String, String>> values(YamlMap yaml, Endpoints endpoints) {
        Map<String, Map<String, String>> values = new LinkedHashMap<>();
        endpoints.names().forEach(node -> values.put(node, new HashMap<>(endpoints.values(node))));
        if (!yaml.has("nodes")) {
            return values;
        }
        YamlMap nodes = yaml.map("nodes").allowing(endpoints.names());
        List<String> names = List.copyOf(nodes.map("n1").keys());
        values.forEach((node, own) -> {
            YamlMap given = nodes.map(node).allowing(names);
            for (String name : names) {
                if (!name.matches("[a-z][a-z-]*") || name.startsWith(FaultCommands.PEER)) {
                    throw given.mistake(name, "Use lower-case letters and dashes in a name, without 'peer-' in front.");
                }
                if (name.equals("here") || own.put(name, given.text(name)) != null) {
                    throw given.mistake(name, "The placeholder '{" + name + "}' already exists; choose another name.");
                }
            }
        });
        return values;
    }

    private static void requireFit(YamlMap yaml, FaultCommands faults) {
        for (Action action : Action.values()) {
            if (!faults.has(action)) {
                continue;
            }
            String key = action.key();
            if (!faults.has(action.partner())) {
                throw yaml.mistake(
                        key, "'" + key + "' needs '" + action.partner().key() + "' too.");
            }
            boolean injects = action == Action.KILL || action == Action.PAUSE || action == Action.PARTITION;
            long distinct = faults.nodes().stream()
                    .map(node -> faults.command(action, node, "n1"))
                    .distinct()
                    .count();
            if (injects && distinct < faults.nodes().size()) {
                throw yaml.mistake(key, "'" + key + "' is the same for two nodes; use a placeholder such as '{id}'.");
            }
        }
        if (faults.namesPeer(Action.HEAL) && !faults.namesPeer(Action.PARTITION)) {
            throw yaml.mistake("heal", "'heal' can name a peer only if 'partition' does.");
        }
        if (faults.has(Action.REACHES) && !faults.namesPeer(Action.REACHES)) {
            throw yaml.mistake("reaches", "'reaches' must name the peer, with a placeholder such as '{peer-host}'.");
        }
    }
}
