package dev.minos.drivers.process;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.ExactlyOnce;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Routing;
import dev.minos.drivers.driver.Template;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.util.List;
import java.util.Set;

/** {@code driver: process}. */
public final class ProcessKind {
    private static final List<String> OPTIONAL =
            List.of("append", "cas", "delete", "txn", "log", "log-only", "status", "leader", "members");

    public static final DriverKind KIND = new DriverKind(
            "process",
            List.of("client", "setup"),
            List.of(Port.client("client"), Port.peer("raft")),
            ProcessKind::read);

    private ProcessKind() {}

    private static Driver read(YamlMap file, NodeShape node) {
        YamlMap client = file.map("client").allowing(List.of("command", "environment", "shared", "supports", "modes"));
        List<String> names = Fields.concat(node.placeholders(), List.of("here", "peers", "endpoints")).stream()
                .distinct()
                .toList();
        return new ProcessDriver(
                command(client, "command", names),
                new Setup.Command(
                        file.has("setup") ? command(file, "setup", names) : List.of(), file.location("setup")),
                Fields.named(client, "environment", name -> Fields.template(client.map("environment"), name, names)),
                client.truth("shared"),
                ExactlyOnce.isPromised(file),
                supports(client),
                modes(client),
                client.has("modes") ? Routing.read(client.map("modes")) : Routing.NONE,
                client.location("command"));
    }

    private static List<Template> command(YamlMap yaml, String key, List<String> names) {
        List<Template> command = Fields.templates(yaml, key, names);
        String program = command.get(0).text();
        if (command.size() == 1 && program.contains(" ") && !program.startsWith("/") && !program.startsWith("{")) {
            throw yaml.mistake(key, "Write '" + key + "' as a list, one entry for each argument; no shell reads it.");
        }
        return command;
    }

    private static Set<String> supports(YamlMap client) {
        List<String> words = client.has("supports") ? client.texts("supports") : List.of();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (!OPTIONAL.contains(word) && !word.equals("read") && !word.equals("write")) {
                throw client.mistake(
                        "supports", i, "'" + word + "' is not a valid value here." + Suggestion.of(word, OPTIONAL));
            }
        }
        if (words.contains("log-only")
                && !(words.contains("log") && (words.contains("status") || words.contains("leader")))) {
            throw client.mistake("supports", "With 'log-only', also list 'log', and 'status' or 'leader'.");
        }
        return Set.copyOf(words);
    }

    private static List<ReadMode> modes(YamlMap client) {
        if (!client.has("modes")) {
            return ReadMode.STANDARD.subList(0, 1);
        }
        YamlMap modes = client.map("modes");
        if (modes.keys().isEmpty()) {
            throw client.mistake("modes", "'modes' is empty.");
        }
        modes.keys().forEach(name -> modes.map(name).allowing(ModeReader.KEYS));
        return ModeReader.modes(modes);
    }
}
