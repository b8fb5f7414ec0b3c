package dev.minos.drivers.driver;

import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A value of {@code driver} in a system file.
 *
 * @param keys the top-level keys that this driver reads
 * @param ports the ports of a file that declares none; the first is the port of an endpoint
 */
public record DriverKind(
        String name, List<String> keys, List<Port> ports, BiFunction<YamlMap, NodeShape, Driver> reader) {
    /** Reads this driver's keys, and throws a mistake with its line. It must not connect to anything. */
    public Driver read(YamlMap file, NodeShape node) {
        return reader.apply(file, node);
    }
}
