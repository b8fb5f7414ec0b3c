package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.Routing;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.yaml.YamlMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code requests} of a system file.
 *
 * @param modes strongest first
 * @param reads by the name of the mode
 * @param others by their keys in the file; those of {@code transaction} follow its EXEC
 */
record RedisRequests(List<ReadMode> modes, Map<String, Commands> reads, Routing routing, Map<String, Commands> others) {
    static final List<String> KEYS =
            List.of("read", "write", "append", "delete", "cas", "create", "range", "acquire", "release", "transaction");

    private static final String COMMANDS = "commands";
    /** The placeholders that each request must use. */
    private static final Map<String, List<String>> PLACEHOLDERS = Map.of(
            "write",
            List.of("key", "value"),
            "append",
            List.of("key", "value"),
            "delete",
            List.of("key"),
            "cas",
            List.of("key", "value", "expected"),
            "create",
            List.of("key", "value"),
            "range",
            List.of("prefix"),
            "acquire",
            List.of("key", "value", "ttl-ms"),
            "release",
            List.of("key", "version"));

    private static final Map<String, Capability> CAPABILITIES = Map.of(
            "delete", Capability.DELETE,
            "cas", Capability.CAS,
            "range", Capability.RANGE,
            "acquire", Capability.TTL,
            "transaction", Capability.TRANSACTIONS);

    RedisRequests {
        modes = List.copyOf(modes);
        reads = Map.copyOf(reads);
        others = Map.copyOf(others);
    }

    static RedisRequests read(YamlMap yaml) {
        yaml.allowing(KEYS);
        YamlMap modes = yaml.map("read");
        if (modes.keys().isEmpty() || modes.has(COMMANDS)) {
            throw yaml.mistake("read", "'read' needs at least one read mode, with its 'commands' under it.");
        }
        Map<String, Commands> reads = new HashMap<>();
        for (String name : modes.keys()) {
            YamlMap mode = modes.map(name).allowing(Fields.concat(List.of(COMMANDS), ModeReader.KEYS));
            reads.put(name, commands(mode, List.of("key")));
        }
        RedisRequests requests =
                new RedisRequests(ModeReader.modes(modes), reads, Routing.primaryByDefault(modes), others(yaml));
        if (yaml.has("acquire") && requests.create() == null) {
            throw yaml.mistake("acquire", "Locks also need the request 'create', such as 'SET {key} {value} NX'.");
        }
        return requests;
    }

    private static Map<String, Commands> others(YamlMap yaml) {
        Map<String, Commands> others = new HashMap<>();
        for (String key : KEYS) {
            List<String> names = PLACEHOLDERS.get(key);
            if (names != null && (yaml.has(key) || key.equals("write"))) {
                others.put(key, commands(yaml.map(key).allowing(List.of(COMMANDS)), names));
            }
        }
        if (yaml.has("transaction")) {
            YamlMap transaction = yaml.map("transaction").allowing(List.of("after"));
            others.put("transaction", Commands.read(transaction, "after", List.of()));
        }
        if (yaml.has("acquire") != yaml.has("release")) {
            throw yaml.mistake(yaml.has("acquire") ? "acquire" : "release", "Give both 'acquire' and 'release'.");
        }
        return others;
    }

    private static Commands commands(YamlMap yaml, List<String> names) {
        if (yaml.texts(COMMANDS).isEmpty()) {
            throw yaml.mistake(COMMANDS, "'commands' is empty.");
        }
        Commands commands = Commands.read(yaml, COMMANDS, Fields.concat(names, RequestNumbers.NAMES));
        for (String name : names) {
            if (commands.uses(name)) {
                continue;
            }
            if (!name.equals("expected")) {
                throw yaml.mistake(COMMANDS, "This request does not include {" + name + "}: add it to a command.");
            }
            if (!commands.readsUnderWatch()) {
                throw yaml.mistake(
                        COMMANDS,
                        "A cas must either pass {expected} to the server, or be WATCH, a read, MULTI, a write and"
                                + " EXEC.");
            }
        }
        return commands;
    }

    Set<Capability> capabilities() {
        Set<Capability> capabilities = new HashSet<>();
        CAPABILITIES.forEach((key, capability) -> {
            if (others.containsKey(key)) {
                capabilities.add(capability);
            }
        });
        return capabilities;
    }

    /** Returns the writes that can be repeated. A cas under WATCH would first read the effect of its earlier copy. */
    Set<String> repeatable() {
        return RequestNumbers.repeatable(
                others, (name, commands) -> RequestNumbers.identify(commands::uses) && !commands.readsUnderWatch());
    }

    /** Null if the file does not describe the request. */
    @Nullable
    Commands of(Request request) {
        String mode = request.mode();
        if (mode != null && !reads.containsKey(mode)) {
            return null;
        }
        if (request instanceof Request.Read) {
            return reads.get(mode);
        }
        if (request instanceof Request.Cas cas && cas.expected() == null) {
            return create();
        }
        if (request instanceof Transaction) {
            return others.get("transaction");
        }
        if (request instanceof Request.Page) {
            return others.get("range");
        }
        boolean isStandard = request instanceof Request.Write
                || request instanceof Request.Append
                || request instanceof Request.Delete
                || request instanceof Request.Cas
                || request instanceof Request.Acquire
                || request instanceof Request.Release;
        return isStandard ? others.get(request.f()) : null;
    }

    /** For a cas that expects no key; null if there is none. */
    @Nullable
    Commands create() {
        Commands cas = others.get("cas");
        return others.getOrDefault("create", cas == null || cas.uses("expected") ? null : cas);
    }
}
