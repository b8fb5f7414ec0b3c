package dev.minos.drivers.http;

import static dev.minos.drivers.driver.Fields.concat;
import static dev.minos.drivers.http.RequestReader.ASK;
import static dev.minos.drivers.http.RequestReader.requireUse;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Template;
import dev.minos.system.ReadMode;
import dev.minos.yaml.YamlMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads {@code requests} and {@code members}: which requests there are, and what each may and must contain. */
public final class OperationReader {
    public static final List<String> REQUESTS = List.of(
            "read",
            "write",
            "append",
            "delete",
            "cas",
            "create",
            "range",
            "acquire",
            "release",
            "watch",
            "transaction");
    public static final List<String> MEMBERS = List.of("list", "name", "remove", "add");
    public static final List<String> PARTS =
            List.of("read", "read-list", "write", "append", "add", "unchanged", "absent");

    private static final String ITEMS = "items";
    private static final List<String> OPERATION = concat(ASK, List.of(RequestReader.BEFORE));
    private static final List<String> ITEM = List.of("at", "value", "encoding");
    private static final List<String> KEYED_ITEM = concat(ITEM, List.of("key", "key-encoding"));
    private static final List<String> BOUNDS = List.of("prefix", "from", "to");

    private final YamlMap requests;
    private final List<ResponseRule> errors;

    private OperationReader(YamlMap file) {
        this.errors = file.has("errors") ? RequestReader.rules(file, "errors") : List.of();
        this.requests = file.map("requests").allowing(REQUESTS);
    }

    static HttpApi.Requests requests(YamlMap file) {
        return new OperationReader(file).read();
    }

    private HttpApi.Requests read() {
        YamlMap reads = requests.map("read");
        if (reads.keys().isEmpty() || RequestReader.METHODS.stream().anyMatch(reads::has)) {
            throw requests.mistake(
                    "read",
                    "'read' needs at least one read mode, with its request under it. Use "
                            + String.join(", ", ReadMode.STANDARD_NAMES) + " or the store's own name.");
        }
        List<String> keys = concat(OPERATION, ModeReader.KEYS);
        Map<String, RequestTemplate> byMode =
                Fields.named(requests, "read", mode -> withAll(reads.map(mode).allowing(keys), "key"));
        List<ReadMode> modes = ModeReader.modes(reads);
        return new HttpApi.Requests(
                modes,
                byMode,
                changes(Objects.requireNonNull(byMode.get(modes.get(0).name()))),
                inEachMode("range", this::range),
                inSomeModes("transaction", this::transaction),
                requests.has("watch") ? watch(requests.map("watch")) : null);
    }

    private Map<String, RequestTemplate> changes(RequestTemplate strongestRead) {
        Map<String, RequestTemplate> changes = new LinkedHashMap<>();
        changes.put("write", change("write", "key", "value"));
        if (requests.has("append")) {
            changes.put("append", change("append", "key", "value"));
        }
        if (requests.has("delete")) {
            changes.put("delete", change("delete", "key"));
        }
        if (requests.has("cas")) {
            changes.put("cas", cas(requests.map("cas").allowing(OPERATION), strongestRead));
        }
        if (requests.has("create")) {
            changes.put("create", change("create", "key", "value"));
        }
        if (requests.has("acquire") || requests.has("release")) {
            for (String needed : List.of("acquire", "release", "create")) {
                if (!requests.has(needed)) {
                    throw requests.mistake(
                            requests.has("acquire") ? "acquire" : "release",
                            "Locks need the requests 'acquire', 'release' and 'create': add '" + needed + "'.");
                }
            }
            changes.put("acquire", acquire(requests.map("acquire").allowing(OPERATION)));
            changes.put("release", change("release", "key", "version"));
        }
        return changes;
    }

    private RequestTemplate change(String name, String... placeholders) {
        return withAll(requests.map(name).allowing(OPERATION), placeholders);
    }

    private RequestTemplate withAll(YamlMap yaml, String... placeholders) {
        RequestTemplate ask = RequestReader.operation(yaml, List.of(placeholders), errors);
        for (String name : placeholders) {
            requireUse(yaml, ask, name);
        }
        return ask;
    }

    private RequestTemplate cas(YamlMap yaml, RequestTemplate read) {
        RequestTemplate ask = RequestReader.operation(yaml, List.of("key", "value", "expected", "version"), errors);
        requireUse(yaml, ask, "key");
        requireUse(yaml, ask, "value");
        requireUse(yaml, ask, "expected", "version");
        if (ask.uses("version") && read.answers().stream().allMatch(rule -> rule.version() == null)) {
            throw requests.mistake(
                    "cas",
                    "'cas' uses {version}: add 'version' to the 'ok' rule of the read at " + read.location() + ".");
        }
        return ask;
    }

    private RequestTemplate acquire(YamlMap yaml) {
        RequestTemplate ask = RequestReader.operation(yaml, List.of("key", "value", "ttl-seconds", "ttl-ms"), errors);
        requireUse(yaml, ask, "key");
        requireUse(yaml, ask, "value");
        requireUse(yaml, ask, "ttl-seconds", "ttl-ms");
        if (ask.before() != null && !ask.names().contains(RequestReader.BEFORE)) {
            throw yaml.mistake(
                    RequestReader.BEFORE, "The lock does not use the value of this request: add {before} to it.");
        }
        return ask;
    }

    /** One request for a mode that it is not written for would report its results under the wrong name. */
    private Map<String, RequestTemplate> inEachMode(String name, Function<YamlMap, RequestTemplate> reader) {
        Set<String> modes = requests.map("read").keys();
        if (requests.has(name) && !requests.map(name).keys().equals(modes)) {
            throw requests.mistake(
                    name, "'" + name + "' needs one request under each read mode: " + String.join(", ", modes) + ".");
        }
        return inSomeModes(name, reader);
    }

    private Map<String, RequestTemplate> inSomeModes(String name, Function<YamlMap, RequestTemplate> reader) {
        Set<String> modes = requests.map("read").keys();
        Set<String> given = requests.has(name) ? requests.map(name).keys() : modes;
        if (given.isEmpty() || !modes.containsAll(given)) {
            throw requests.mistake(
                    name,
                    "'" + name + "' needs a request under one or more of the read modes: " + String.join(", ", modes)
                            + ".");
        }
        return Fields.named(
                requests, name, mode -> reader.apply(requests.map(name).map(mode)));
    }

    private RequestTemplate range(YamlMap yaml) {
        yaml.allowing(concat(OPERATION, List.of(ITEMS)));
        RequestTemplate ask = RequestReader.operation(yaml, concat(BOUNDS, List.of("after", "limit")), errors);
        requireUse(yaml, ask, "prefix", "to");
        requireUse(yaml, ask, "prefix", "from");
        if (ask.uses("limit")) {
            requireUse(yaml, ask, "from", "after");
        }
        return ask.with(items(yaml, concat(KEYED_ITEM, List.of("version", "more")), "key"), Map.of());
    }

    private RequestTemplate watch(YamlMap yaml) {
        yaml.allowing(concat(ASK, List.of(ITEMS)));
        RequestTemplate ask =
                RequestReader.operation(yaml, concat(BOUNDS, List.of("last-version", "next-version")), errors);
        requireUse(yaml, ask, "prefix", "to");
        requireUse(yaml, ask, "prefix", "from");
        requireUse(yaml, ask, "next-version", "last-version");
        return ask.with(items(yaml, concat(KEYED_ITEM, List.of("version", "deleted")), "key", "version"), Map.of());
    }

    private RequestTemplate transaction(YamlMap yaml) {
        yaml.allowing(concat(OPERATION, List.of(ITEMS, "parts")));
        YamlMap written = yaml.map("parts");
        boolean isOptimistic = written.allowing(PARTS).has(HttpTransaction.UNCHANGED);
        List<String> unused =
                isOptimistic ? List.of(HttpTransaction.READ_LIST, "append", "add") : List.of(HttpTransaction.ABSENT);
        for (String name : unused) {
            if (written.has(name)) {
                throw written.mistake(
                        name,
                        "The part '" + name + "' is not used " + (isOptimistic ? "with" : "without")
                                + " the part 'unchanged'.");
            }
        }
        Map<String, Template> parts = Fields.named(yaml, "parts", name -> part(written, name));
        String needed = isOptimistic ? HttpTransaction.WRITE : HttpTransaction.READ;
        if (!parts.containsKey(needed)) {
            throw yaml.mistake("parts", "Add the part '" + needed + "'.");
        }
        RequestTemplate ask =
                RequestReader.operation(yaml, isOptimistic ? List.of("steps", "guards") : List.of("steps"), errors);
        requireUse(yaml, ask, "steps");
        if (!parts.containsKey(HttpTransaction.READ)) {
            return ask.with(null, parts);
        }
        String[] required = isOptimistic ? new String[] {"version"} : new String[0];
        return ask.with(items(yaml, concat(ITEM, List.of("version")), required), parts);
    }

    private static Template part(YamlMap parts, String name) {
        List<String> names = switch (name) {
            case HttpTransaction.READ, HttpTransaction.READ_LIST, HttpTransaction.ABSENT -> List.of("key");
            case HttpTransaction.UNCHANGED -> List.of("key", "version");
            default -> List.of("key", "value");
        };
        Template part = Fields.template(parts, name, names);
        for (String needed : names) {
            if (!part.names().contains(needed)) {
                throw parts.mistake(name, "This part does not include its " + needed + ": add {" + needed + "} to it.");
            }
        }
        return part;
    }

    private static Items items(YamlMap request, List<String> allowed, String... required) {
        YamlMap yaml = request.map(ITEMS).allowing(allowed);
        for (String key : required) {
            Fields.place(yaml, key);
        }
        Map<String, String> deleted = Fields.named(yaml, "deleted", place -> {
            if (!place.startsWith("/")) {
                throw yaml.mistake("deleted", "'" + place + "' is not a JSON pointer, such as /type.");
            }
            return yaml.map("deleted").text(place);
        });
        return new Items(
                Fields.place(yaml, "at"),
                Fields.placeOrNull(yaml, "key"),
                Fields.place(yaml, "value"),
                Fields.placeOrNull(yaml, "version"),
                Fields.word(yaml, "key-encoding", Encoding.values(), Encoding::text, Encoding.PLAIN),
                Fields.word(yaml, "encoding", Encoding.values(), Encoding::text, Encoding.PLAIN),
                Fields.placeOrNull(yaml, "more"),
                deleted);
    }

    /** Null if the file has no {@code members}. */
    static HttpDriver.@Nullable Members members(YamlMap file, NodeShape node) {
        if (!file.has("members")) {
            return null;
        }
        if (file.has("endpoints") || !file.has("status")) {
            throw file.mistake("members", "'members' needs nodes that Minos starts ('command'), and 'status'.");
        }
        YamlMap yaml = file.map("members").allowing(MEMBERS);
        List<String> keys = concat(ASK, List.of("port"));
        List<String> names = node.placeholders();
        YamlMap list = yaml.map("list").allowing(concat(keys, List.of(ITEMS)));
        YamlMap remove = yaml.map("remove").allowing(keys);
        YamlMap add = yaml.has("add") ? yaml.map("add").allowing(keys) : null;
        return new HttpDriver.Members(
                new HttpDriver.Step(
                        RequestReader.control(list, names).with(items(list, KEYED_ITEM, "key"), Map.of()),
                        node.port(list)),
                yaml.has("name") ? Fields.template(yaml, "name", names) : new Template("{id}"),
                new HttpDriver.Step(RequestReader.control(remove, concat(names, List.of("member"))), node.port(remove)),
                add == null ? null : new HttpDriver.Step(RequestReader.control(add, names), node.port(add)));
    }
}
