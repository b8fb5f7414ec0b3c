package dev.minos.system.described;

import com.fasterxml.jackson.core.JsonPointer;
import dev.minos.system.LogRules;
import dev.minos.system.PemTls;
import dev.minos.system.SystemFactory;
import dev.minos.system.described.internal.Encoding;
import dev.minos.system.described.internal.RequestTemplate;
import dev.minos.system.described.internal.ResponseRule;
import dev.minos.system.described.internal.Template;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads the description of a system from YAML; {@code systems/README.md} explains every line of it, and its schema is
 * {@code systems/system.schema.json}.
 */
public final class SystemFile {
    static final List<String> KEYS = List.of(
            "name",
            "description",
            "program",
            "network",
            "command",
            "environment",
            "peers",
            "first",
            "others",
            "again",
            "join",
            "options",
            "endpoints",
            "tls",
            "setup",
            "status",
            "requests",
            "errors",
            "log");
    /** What is said of nodes that Minos starts, and of no others. */
    private static final List<String> OF_STARTED = List.of(
            "program", "network", "environment", "peers", "first", "others", "again", "join", "options", "setup");

    static final List<String> ASK = List.of("get", "put", "post", "delete", "headers", "body", "answers");
    private static final List<String> METHODS = List.of("get", "put", "post", "delete");
    static final List<String> ASK_STATUS = List.of("get", "put", "post", "delete", "headers", "body");
    static final List<String> STATUS = List.of("where", "id", "leader", "term", "commit", "applied");
    static final List<String> RULE =
            List.of("status", "has", "lacks", "where", "contains", "means", "value", "encoding", "version");
    private static final List<String> NODE = List.of(
            "id",
            "count",
            "data",
            "here",
            "host",
            "http",
            "http-port",
            "raft",
            "raft-port",
            "first-host",
            "first-http",
            "first-raft");
    /** What is known of each node when the others are told of it. */
    static final List<String> MEMBER = List.of("id", "host", "http", "http-port", "peer-http", "raft", "raft-port");
    /** What is known of a node that is there already. */
    private static final List<String> DRIVEN_NODE = List.of("id", "host", "http", "http-port");

    /** Where minos was started. */
    static final String HERE = System.getProperty("user.dir");

    private SystemFile() {}

    public static SystemDescription read(Path file) throws IOException {
        return parse(file.toString(), YamlMap.textOf(file));
    }

    static SystemDescription parse(String file, String text) {
        YamlMap yaml = YamlMap.parse(file, text).allowing(KEYS);
        String name = yaml.text("name");
        if (!name.matches("[a-z0-9][a-z0-9-]*")) {
            throw yaml.mistake("name", "'" + name + "' is no name: use small letters, digits and dashes.");
        }
        if (yaml.has("command") == yaml.has("endpoints")) {
            throw yaml.mistake(
                    yaml.has("command") ? "endpoints" : "name",
                    "Give either 'command', to start nodes, or 'endpoints', to drive a cluster that is there.");
        }
        List<ResponseRule> errors = yaml.has("errors") ? rules(yaml, "errors") : List.of();
        Map<String, InetSocketAddress> endpoints = yaml.has("endpoints") ? endpoints(yaml) : Map.of();
        for (String key : OF_STARTED) {
            if (yaml.has("endpoints") && yaml.has(key)) {
                throw yaml.mistake(
                        key, "'" + key + "' is for nodes that are started; those at 'endpoints' run already.");
            }
        }
        return new SystemDescription(
                name,
                yaml.text("description"),
                yaml.has("command") ? launch(yaml) : null,
                endpoints,
                yaml.has("tls") ? tls(yaml) : null,
                status(yaml.map("status"), yaml.has("endpoints") ? DRIVEN_NODE : NODE),
                requests(yaml.map("requests"), errors),
                yaml.has("log") ? log(yaml.map("log")) : LogRules.general(),
                text);
    }

    /** HTTPS is for clusters that are there: nodes that are started here are asked on this machine. */
    private static SSLContext tls(YamlMap yaml) {
        if (!yaml.has("endpoints")) {
            throw yaml.mistake("tls", "'tls' is for clusters that run already, at 'endpoints'.");
        }
        YamlMap files = yaml.map("tls").allowing(List.of("ca", "cert", "key"));
        try {
            return new PemTls(file(files, "ca"), file(files, "cert"), file(files, "key")).context();
        } catch (IOException | IllegalArgumentException e) {
            throw yaml.mistake("tls", "'tls' cannot be used: " + e.getMessage());
        }
    }

    private static @Nullable Path file(YamlMap files, String key) {
        return files.has(key) ? Path.of(files.text(key)) : null;
    }

    private static LogRules log(YamlMap yaml) {
        yaml.allowing(List.of("crash", "allow"));
        List<Pattern> crashes = new ArrayList<>();
        if (yaml.has("crash")) {
            yaml.texts("crash").forEach(text -> crashes.add(pattern(yaml, "crash", text)));
        }
        List<LogRules.Allowed> allowed = new ArrayList<>();
        if (yaml.has("allow")) {
            for (YamlMap one : yaml.maps("allow")) {
                one.allowing(List.of("line", "because", "faults"));
                Set<String> faults = one.has("faults") ? Set.copyOf(one.texts("faults")) : Set.of();
                allowed.add(new LogRules.Allowed(
                        pattern(one, "line", one.text("line")), faults, false, one.text("because")));
            }
        }
        return LogRules.general().with(crashes, allowed);
    }

    private static Pattern pattern(YamlMap yaml, String key, String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw yaml.mistake(key, "'" + text + "' is no regular expression: " + e.getDescription() + ".");
        }
    }

    private static SystemDescription.Launch launch(YamlMap yaml) {
        SystemDescription.Peers peers = new SystemDescription.Peers(new Template("{id}"), ",");
        if (yaml.has("peers")) {
            YamlMap map = yaml.map("peers").allowing(List.of("each", "separator"));
            String separator = map.textOrNull("separator");
            peers = new SystemDescription.Peers(template(map, "each", MEMBER), separator == null ? "," : separator);
        }
        List<String> names = new ArrayList<>(NODE);
        names.add("peers");
        List<Template> command = templates(yaml, "command", names);
        String program =
                yaml.has("program") ? yaml.text("program") : command.get(0).text();
        if (program.startsWith(".")) {
            throw yaml.mistake(
                    yaml.has("program") ? "program" : "command",
                    "Nodes run in directories of their own, where there is no '" + program
                            + "'; '{here}' is the directory in which minos was started.");
        }
        return new SystemDescription.Launch(
                program.replace("{here}", HERE),
                needsNamespaces(yaml),
                command,
                named(yaml, "environment", key -> template(yaml.map("environment"), key, names)),
                yaml.has("first") ? templates(yaml, "first", names) : List.of(),
                yaml.has("others") ? templates(yaml, "others", names) : List.of(),
                yaml.has("again") ? words(yaml, "again", names) : null,
                yaml.has("setup") ? ask(yaml.map("setup").allowing(ASK), NODE, List.of(), false) : null,
                yaml.has("join") ? ask(yaml.map("join").allowing(ASK), NODE, List.of(), false) : null,
                options(yaml, names),
                peers);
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

    private static Map<String, List<Template>> options(YamlMap yaml, List<String> names) {
        List<String> withValue = new ArrayList<>(names);
        withValue.add("value");
        return named(yaml, "options", key -> templates(yaml.map("options"), key, withValue));
    }

    private static Map<String, InetSocketAddress> endpoints(YamlMap yaml) {
        Map<String, InetSocketAddress> endpoints =
                named(yaml, "endpoints", key -> endpoint(yaml.map("endpoints"), key));
        if (endpoints.isEmpty()) {
            throw yaml.mistake("endpoints", "There is no endpoint.");
        }
        return endpoints;
    }

    private static InetSocketAddress endpoint(YamlMap map, String node) {
        String text = map.text(node);
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || text.contains("/") || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65535) {
            throw map.mistake(node, "'" + text + "' is no address: write host:port.");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
    }

    private static SystemDescription.Status status(YamlMap yaml, List<String> names) {
        List<String> known = new ArrayList<>(ASK_STATUS);
        known.addAll(STATUS);
        yaml.allowing(known);
        String id = yaml.textOrNull("id");
        return new SystemDescription.Status(
                ask(yaml, names, List.of(), false),
                where(yaml),
                id == null
                        ? new Template("{id}")
                        : id.startsWith("/") ? new Template(place(yaml, "id")) : template(yaml, "id", names),
                placeOrNull(yaml, "leader"),
                placeOrNull(yaml, "term"),
                placeOrNull(yaml, "commit"),
                placeOrNull(yaml, "applied"),
                yaml.keys().stream().collect(Collectors.toMap(key -> key, yaml::location)));
    }

    private static SystemDescription.Requests requests(YamlMap yaml, List<ResponseRule> errors) {
        yaml.allowing(List.of("read", "write", "delete", "cas"));
        YamlMap reads = yaml.map("read").allowing(SystemFactory.READ_MODES);
        Map<String, RequestTemplate> modes =
                named(yaml, "read", mode -> ask(reads.map(mode).allowing(ASK), List.of("key"), errors, true));
        if (modes.isEmpty()) {
            throw yaml.mistake(
                    "read",
                    "There is no way to read: give at least one of " + String.join(", ", SystemFactory.READ_MODES)
                            + ".");
        }
        return new SystemDescription.Requests(
                modes,
                ask(yaml.map("write").allowing(ASK), List.of("key", "value"), errors, true),
                optional(yaml, "delete", List.of("key"), errors),
                optional(yaml, "cas", List.of("key", "value", "expected"), errors));
    }

    private static @Nullable RequestTemplate optional(
            YamlMap yaml, String key, List<String> names, List<ResponseRule> errors) {
        return yaml.has(key) ? ask(yaml.map(key).allowing(ASK), names, errors, true) : null;
    }

    private static RequestTemplate ask(
            YamlMap yaml, List<String> names, List<ResponseRule> errors, boolean needsAnswers) {
        List<String> methods = METHODS.stream().filter(yaml::has).toList();
        if (methods.size() != 1) {
            throw yaml.mistake(
                    methods.isEmpty() ? "answers" : methods.get(1),
                    "Give one of get, put, post or delete, with the path.");
        }
        String method = methods.get(0);
        if (!yaml.text(method).startsWith("/")) {
            throw yaml.mistake(method, "A path begins with '/'.");
        }
        if (yaml.text(method).chars().anyMatch(Character::isWhitespace)) {
            throw yaml.mistake(method, "A path cannot contain spaces: write %20.");
        }
        List<ResponseRule> answers = new ArrayList<>();
        boolean isExplained = errors.stream().anyMatch(rule -> rule.means() == ResponseRule.Meaning.OK);
        if (yaml.has("answers") || (needsAnswers && !isExplained)) {
            answers.addAll(rules(yaml, "answers"));
        }
        answers.addAll(errors);
        RequestTemplate ask = new RequestTemplate(
                method.toUpperCase(Locale.ROOT),
                template(yaml, method, names),
                named(yaml, "headers", key -> template(yaml.map("headers"), key, names)),
                yaml.has("body") ? template(yaml, "body", names) : null,
                answers,
                yaml.location(method));
        for (String name : needsAnswers ? names : List.<String>of()) {
            if (!ask.names().contains(name)) {
                throw yaml.mistake(method, "This request does not say its " + name + ": write {" + name + "} in it.");
            }
        }
        return ask;
    }

    private static List<ResponseRule> rules(YamlMap yaml, String key) {
        List<ResponseRule> rules = new ArrayList<>();
        for (YamlMap rule : yaml.maps(key)) {
            rule.allowing(RULE);
            rules.add(new ResponseRule(
                    statuses(rule),
                    places(rule, "has"),
                    places(rule, "lacks"),
                    where(rule),
                    rule.textOrNull("contains"),
                    word(rule, "means", ResponseRule.Meaning.values(), ResponseRule.Meaning::text, null),
                    placeOrNull(rule, "value"),
                    word(rule, "encoding", Encoding.values(), Encoding::text, Encoding.PLAIN),
                    version(rule),
                    rule.location("means")));
        }
        if (rules.isEmpty()) {
            throw yaml.mistake(key, "There is no rule: say what an answer means.");
        }
        return rules;
    }

    private static List<String> statuses(YamlMap rule) {
        List<String> statuses = rule.has("status") ? rule.texts("status") : List.of();
        for (String status : statuses) {
            if (!status.matches("[1-5](\\d\\d|xx)")) {
                throw rule.mistake("status", "'" + status + "' is no status: write 200 or 4xx.");
            }
        }
        return statuses;
    }

    private static @Nullable String version(YamlMap rule) {
        String text = rule.textOrNull("version");
        return text != null && text.startsWith("header:") ? text : placeOrNull(rule, "version");
    }

    private static Map<String, String> where(YamlMap yaml) {
        return named(yaml, "where", key -> {
            YamlMap map = yaml.map("where");
            checkedPlace(map, key, key);
            return map.text(key);
        });
    }

    private static List<String> places(YamlMap yaml, String key) {
        List<String> places = yaml.has(key) ? yaml.texts(key) : List.of();
        places.forEach(place -> checkedPlace(yaml, key, place));
        return places;
    }

    private static @Nullable String placeOrNull(YamlMap yaml, String key) {
        return yaml.has(key) ? place(yaml, key) : null;
    }

    private static String place(YamlMap yaml, String key) {
        return checkedPlace(yaml, key, yaml.text(key));
    }

    private static String checkedPlace(YamlMap yaml, String key, String place) {
        try {
            checked(yaml, key, place, List.of("key"));
            return JsonPointer.compile(place).toString();
        } catch (IllegalArgumentException e) {
            throw yaml.mistake(
                    key, "'" + place + "' is no place in an answer: write a JSON pointer such as /kvs/0/value.");
        }
    }

    private static <T> T word(YamlMap yaml, String key, T[] values, Function<T, String> text, @Nullable T otherwise) {
        if (otherwise != null && !yaml.has(key)) {
            return otherwise;
        }
        String word = yaml.text(key);
        for (T value : values) {
            if (text.apply(value).equals(word)) {
                return value;
            }
        }
        throw yaml.mistake(
                key,
                "'" + word + "' is not known here."
                        + Suggestion.of(word, Arrays.stream(values).map(text).toList()));
    }

    private static <T> Map<String, T> named(YamlMap yaml, String key, Function<String, T> value) {
        Map<String, T> named = new LinkedHashMap<>();
        if (yaml.has(key)) {
            yaml.map(key).keys().forEach(name -> named.put(name, value.apply(name)));
        }
        return named;
    }

    /** As many as there are, and be it none. */
    private static List<Template> words(YamlMap yaml, String key, List<String> names) {
        return yaml.texts(key).stream()
                .map(text -> checked(yaml, key, text, names))
                .toList();
    }

    private static List<Template> templates(YamlMap yaml, String key, List<String> names) {
        List<Template> templates = words(yaml, key, names);
        if (templates.isEmpty()) {
            throw yaml.mistake(key, "'" + key + "' is empty.");
        }
        return templates;
    }

    private static Template template(YamlMap yaml, String key, List<String> names) {
        return checked(yaml, key, yaml.text(key), names);
    }

    private static Template checked(YamlMap yaml, String key, String text, List<String> names) {
        Template template = new Template(text);
        for (String name : template.names()) {
            if (!names.contains(name)) {
                throw yaml.mistake(key, "'{" + name + "}' has no meaning here." + Suggestion.of(name, names));
            }
        }
        for (String form : template.forms()) {
            if (!Template.FORM_NAMES.contains(form)) {
                throw yaml.mistake(key, "There is no form '" + form + "'." + Suggestion.of(form, Template.FORM_NAMES));
            }
        }
        return template;
    }
}
