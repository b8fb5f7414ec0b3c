package dev.minos.drivers.file;

import static dev.minos.drivers.driver.Fields.concat;
import static dev.minos.drivers.driver.Fields.named;
import static dev.minos.drivers.driver.Fields.template;
import static dev.minos.drivers.driver.Fields.templates;
import static dev.minos.drivers.driver.Fields.words;

import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.Checks;
import dev.minos.drivers.launch.ElectionTimeout;
import dev.minos.drivers.launch.Launch;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.drivers.launch.Surroundings;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the keys that say how nodes are started. */
public final class LaunchReader {
    /** The keys that only a file with a {@code command} may have. */
    public static final List<String> KEYS = List.of(
            "nodes",
            "path",
            "user",
            "files",
            "init",
            "init-cluster",
            "after-start",
            "processes",
            "rejoin",
            "program",
            "requires",
            "network",
            "ports",
            "environment",
            "peers",
            "first",
            "others",
            "again",
            "options",
            "upgrade",
            "stop",
            ElectionTimeout.KEY);

    public static final String START_WITHIN = "start-within";

    private static final int MOST_NODES = 15;

    private LaunchReader() {}

    /** @param usual the ports of a file that declares none */
    public static Launch launch(YamlMap yaml, List<Port> usual) {
        List<Port> ports = yaml.has("ports") ? PortReader.ports(yaml) : usual;
        Launch.Peers peers = peers(yaml, ports);
        ElectionTimeout election = ElectionTimeout.read(yaml);
        List<String> own = concat(Placeholders.ofNode(ports), Launch.Peers.NAMES);
        // Without a default, the forms have values only where a scenario sets the option.
        List<String> names = election.usual() == null ? own : concat(own, election.names());
        List<Template> command = templates(yaml, "command", concat(names, List.of("options")));
        for (int i = 0; i < command.size() && !names.contains("options"); i++) {
            if (command.get(i).names().contains("options")
                    && (i == 0 || !command.get(i).equals(Launch.OPTIONS))) {
                throw yaml.mistake("command", "'{options}' must be an argument of its own.");
            }
        }
        return new Launch(
                nodes(yaml),
                new Surroundings(program(yaml, command), path(yaml), user(yaml)),
                yaml.has("requires")
                        ? Template.fill(templates(yaml, "requires", List.of("here")), Map.of("here", Placeholders.HERE))
                        : List.of(),
                needsNamespaces(yaml),
                ports,
                command,
                yaml.location("command"),
                arguments(yaml, names, election),
                named(yaml, "processes", key -> process(yaml.map("processes"), key, names)),
                named(yaml, "environment", key -> template(yaml.map("environment"), key, names)),
                ProvisionReader.provision(yaml, names),
                peers,
                election,
                upgrade(yaml),
                yaml.has("stop") ? stop(yaml.map("stop").allowing(List.of("signal", "within"))) : GracefulStop.DEFAULT);
    }

    private static GracefulStop stop(YamlMap map) {
        String given = map.has("signal") ? map.text("signal") : GracefulStop.DEFAULT.signal();
        String signal = given.replaceFirst("^SIG", "");
        if (!GracefulStop.SIGNALS.contains(signal)) {
            throw map.mistake(
                    "signal",
                    "'" + given + "' is not a stop signal: use one of SIG" + String.join(", SIG", GracefulStop.SIGNALS)
                            + ".");
        }
        Duration within = map.duration("within", GracefulStop.DEFAULT.within());
        if (within.toMillis() < 1 || within.compareTo(Duration.ofHours(1)) > 0) {
            throw map.mistake("within", "'within' must be between 1ms and 1h.");
        }
        return new GracefulStop(signal, within);
    }

    private static Launch.Upgrade upgrade(YamlMap yaml) {
        if (!yaml.has("upgrade")) {
            return new Launch.Upgrade("", "", false, yaml.location("command"));
        }
        YamlMap map = yaml.map("upgrade").allowing(List.of("to", "replaces", "downgrade"));
        return new Launch.Upgrade(
                map.has("to") ? template(map, "to", List.of("here")).fill(Map.of("here", Placeholders.HERE)) : "",
                map.has("replaces") ? map.text("replaces") : "",
                map.has("downgrade") && map.truth("downgrade"),
                yaml.location("upgrade"));
    }

    private static int nodes(YamlMap yaml) {
        int nodes = yaml.number("nodes", 1, 0);
        if (nodes > MOST_NODES) {
            throw yaml.mistake("nodes", "'nodes' is " + nodes + ", expected at most " + MOST_NODES + ".");
        }
        return nodes;
    }

    /** Reads {@code ready}, {@code leads}, {@code init-cluster}, {@code after-start} and {@code start-within}. */
    public static Checks checks(YamlMap yaml, List<String> names) {
        Duration within = yaml.has(START_WITHIN) ? yaml.duration(START_WITHIN) : null;
        if (within != null && (within.toSeconds() < 1 || within.compareTo(Duration.ofHours(1)) > 0)) {
            throw yaml.mistake(START_WITHIN, "'" + START_WITHIN + "' must be between 1s and 1h.");
        }
        return new Checks(
                check(yaml, "ready", names),
                check(yaml, "leads", names),
                check(yaml, "init-cluster", names),
                check(yaml, "after-start", names),
                within);
    }

    private static Checks.@Nullable Check check(YamlMap yaml, String key, List<String> names) {
        return yaml.has(key) ? new Checks.Check(key, command(yaml, key, names), yaml.location(key)) : null;
    }

    private static Launch.Arguments arguments(YamlMap yaml, List<String> names, ElectionTimeout election) {
        List<String> withValue = concat(names, List.of("value"));
        List<String> withForms = concat(withValue, election.names());
        return new Launch.Arguments(
                yaml.has("first") ? templates(yaml, "first", names) : List.of(),
                yaml.has("others") ? templates(yaml, "others", names) : List.of(),
                yaml.has("again") ? words(yaml, "again", names) : null,
                yaml.has("rejoin") ? words(yaml, "rejoin", names) : null,
                named(
                        yaml,
                        "options",
                        key -> templates(
                                yaml.map("options"), key, key.equals(ElectionTimeout.KEY) ? withForms : withValue)));
    }

    private static List<Template> process(YamlMap processes, String name, List<String> names) {
        if (!name.matches("[a-z0-9][a-z0-9-]*") || name.equals("command")) {
            throw processes.mistake(
                    name,
                    "'" + name
                            + "' is not a valid name: use lower-case letters, digits and dashes, but not 'command'.");
        }
        return command(processes, name, names);
    }

    /** A program and its arguments. */
    public static List<Template> command(YamlMap yaml, String key, List<String> names) {
        List<Template> command = templates(yaml, key, names);
        String program = command.get(0).text();
        if (program.isEmpty() || program.startsWith(".") || program.startsWith("-")) {
            throw yaml.mistake(
                    key,
                    "'" + key + "' must start with a program's name or absolute path; use '{here}' for the directory in"
                            + " which minos was started, '{home}' for the node's.");
        }
        if (command.size() == 1 && program.contains(" ") && !program.startsWith("/") && !program.startsWith("{")) {
            throw yaml.mistake(key, "Write '" + key + "' as a list, one entry for each argument; no shell reads it.");
        }
        return command;
    }

    private static List<String> path(YamlMap yaml) {
        if (!yaml.has("path")) {
            return List.of();
        }
        List<String> path = Template.fill(templates(yaml, "path", List.of("here")), Map.of("here", Placeholders.HERE));
        for (int i = 0; i < path.size(); i++) {
            if (!path.get(i).matches("/[^:\\p{Cntrl}]*")) {
                throw yaml.mistake("path", i, "Each entry of 'path' is one directory, which starts with / or {here}.");
            }
        }
        return path;
    }

    private static @Nullable String user(YamlMap yaml) {
        String user = yaml.textOrNull("user");
        if (user != null && !user.matches("[A-Za-z_][A-Za-z0-9_.-]*")) {
            throw yaml.mistake("user", "'" + user + "' is not the name of a user.");
        }
        return user;
    }

    static Launch.Peers peers(YamlMap yaml, List<Port> ports) {
        if (!yaml.has("peers")) {
            return new Launch.Peers(List.of(new Template("{id}")), ",", false);
        }
        YamlMap map = yaml.map("peers").allowing(List.of("each", "arguments", "separator"));
        boolean areArguments = map.has("arguments");
        if (areArguments == map.has("each")) {
            throw yaml.mistake("peers", "'peers' needs either 'each' or 'arguments'.");
        }
        List<String> names = Placeholders.ofMember(ports);
        return new Launch.Peers(
                areArguments ? templates(map, "arguments", names) : List.of(template(map, "each", names)),
                Objects.requireNonNullElse(map.textOrNull("separator"), areArguments ? " " : ","),
                areArguments);
    }

    private static String program(YamlMap yaml, List<Template> command) {
        String program =
                yaml.has("program") ? yaml.text("program") : command.get(0).text();
        if (program.startsWith(".")) {
            throw yaml.mistake(
                    yaml.has("program") ? "program" : "command",
                    "Each node runs in its own directory, which has no '" + program
                            + "'; use '{here}' for the directory in which minos was started.");
        }
        return program.replace("{here}", Placeholders.HERE);
    }

    private static boolean needsNamespaces(YamlMap yaml) {
        String network = yaml.textOrNull("network");
        if (network == null || network.equals("any")) {
            return false;
        }
        if (!network.equals("namespace")) {
            throw yaml.mistake(
                    "network",
                    "There is no network '" + network + "'." + Suggestion.of(network, List.of("any", "namespace")));
        }
        return true;
    }
}
