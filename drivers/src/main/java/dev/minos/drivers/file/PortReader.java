package dev.minos.drivers.file;

import dev.minos.drivers.launch.Placeholders;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads {@code ports}. */
public final class PortReader {
    private static final List<String> KEYS = List.of("client", "peer");
    /** Placeholders that stand beside those of a node in some templates. */
    private static final List<String> RESERVED = List.of("peers", "value");

    private PortReader() {}

    /** Client ports first, each kind in the order of the file. */
    public static List<Port> ports(YamlMap file) {
        YamlMap yaml = file.map("ports").allowing(KEYS);
        List<Port> ports = new ArrayList<>();
        add(yaml, "client", Port.Kind.CLIENT, ports);
        if (ports.isEmpty()) {
            throw yaml.mistake("client", "Name at least one client port.");
        }
        if (yaml.has("peer")) {
            add(yaml, "peer", Port.Kind.PEER, ports);
        }
        return List.copyOf(ports);
    }

    private static void add(YamlMap yaml, String key, Port.Kind kind, List<Port> ports) {
        List<String> names = yaml.texts(key);
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (ports.stream().anyMatch(port -> port.name().equals(name))) {
                throw yaml.mistake(key, i, "The port '" + name + "' is declared twice.");
            }
            try {
                ports.add(new Port(name, kind));
            } catch (IllegalArgumentException e) {
                throw yaml.mistake(key, i, e.getMessage() + ". Minos picks the numbers.");
            }
            List<String> ofNode = new ArrayList<>(RESERVED);
            ofNode.addAll(Placeholders.ofNode(ports));
            for (List<String> placeholders : List.of(ofNode, Placeholders.ofMember(ports))) {
                Set<String> seen = new HashSet<>();
                for (String placeholder : placeholders) {
                    if (!seen.add(placeholder)) {
                        throw yaml.mistake(
                                key, i, "With a port '" + name + "', {" + placeholder + "} would have two meanings.");
                    }
                }
            }
        }
    }
}
