package dev.minos.drivers.driver;

import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.util.List;

/**
 * What a system file may say about a node.
 *
 * @param ports client ports first
 * @param placeholders the names in {@link Nodes#values}
 */
public record NodeShape(List<Port> ports, List<String> placeholders) {
    public NodeShape {
        ports = List.copyOf(ports);
        placeholders = List.copyOf(placeholders);
    }

    /** The port that a section names with {@code port}; default: the first client port. */
    public String port(YamlMap section) {
        List<String> names = ports.stream().map(Port::name).toList();
        String name = section.has("port") ? section.text("port") : names.get(0);
        if (!names.contains(name)) {
            throw section.mistake("port", "There is no port '" + name + "'." + Suggestion.of(name, names));
        }
        return name;
    }
}
