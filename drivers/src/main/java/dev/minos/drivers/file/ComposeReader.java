package dev.minos.drivers.file;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.launch.ComposeSettings;
import dev.minos.drivers.launch.Launch;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads {@code compose}. */
public final class ComposeReader {
    public static final String KEY = "compose";
    /** The keys of a launch that also apply to containers. */
    public static final List<String> SHARED_KEYS = List.of("ports", "peers", "rejoin");

    private static final String STORES =
            "galera mariadb nats patroni postgres postgres-replica redis redis-cluster redis-sentinel";
    private static final int MAX_PORT = 65_535;

    private ComposeReader() {}

    /** @param clientPort applies if the file names none; 0 if unknown */
    public static ComposeSettings read(YamlMap file, List<Port> ports, int clientPort) {
        List<String> names = ports.stream().map(Port::name).toList();
        Map<String, Integer> numbers = new LinkedHashMap<>(Map.of(names.get(0), clientPort));
        List<String> nodes = List.of();
        String store = "";
        boolean membership = true;
        if (file.has(KEY)) {
            YamlMap yaml = file.map(KEY).allowing(List.of("store", "nodes", "port", "other-ports", "membership"));
            membership = !yaml.has("membership") || yaml.truth("membership");
            store = Fields.word(yaml, "store", STORES.split(" ", -1), name -> name, "");
            nodes = yaml.has("nodes") ? yaml.texts("nodes") : nodes;
            if (yaml.has("port")) {
                numbers.put(names.get(0), port(yaml, "port"));
            }
            if (yaml.has("other-ports")) {
                YamlMap others = yaml.map("other-ports").allowing(names.subList(1, names.size()));
                others.keys().forEach(name -> numbers.put(name, port(others, name)));
            }
        }
        return new ComposeSettings(
                store,
                nodes,
                Collections.unmodifiableMap(numbers),
                file.has("rejoin")
                        ? Fields.words(file, "rejoin", Fields.concat(Placeholders.ofNode(ports), Launch.Peers.NAMES))
                        : List.of(),
                LaunchReader.peers(file, ports),
                membership);
    }

    private static int port(YamlMap yaml, String key) {
        int port = yaml.number(key, 1);
        if (port > MAX_PORT) {
            throw yaml.mistake(key, "'" + key + "' is " + port + ", expected at most " + MAX_PORT + ".");
        }
        return port;
    }
}
