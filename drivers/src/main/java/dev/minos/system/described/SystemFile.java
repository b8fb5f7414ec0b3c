package dev.minos.system.described;

import dev.minos.drivers.admin.Operation;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.external.FaultCommandReader;
import dev.minos.drivers.external.FaultCommands;
import dev.minos.drivers.file.CapabilityReader;
import dev.minos.drivers.file.ComposeReader;
import dev.minos.drivers.file.Drivers;
import dev.minos.drivers.file.LaunchReader;
import dev.minos.drivers.file.LogReader;
import dev.minos.drivers.file.PortReader;
import dev.minos.drivers.file.PromiseReader;
import dev.minos.drivers.file.SystemText;
import dev.minos.drivers.file.WriteModeReader;
import dev.minos.drivers.launch.Launch;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.Port;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the description of a system from YAML; {@code docs/reference/system.md} explains every line of it, and its schema is
 * {@code systems/system.schema.json}.
 */
public final class SystemFile {
    /** The top-level keys that a file may have with any driver. */
    static final List<String> KEYS = Fields.concat(
            List.of(
                    "name",
                    "description",
                    "driver",
                    "command",
                    "endpoints",
                    "faults",
                    Operation.KEY,
                    ComposeReader.KEY,
                    "ready",
                    "leads",
                    LaunchReader.START_WITHIN,
                    "capabilities",
                    "failover",
                    PromiseReader.KEY,
                    CapabilityReader.MAX_VALUE,
                    Capability.SHARDED.name(),
                    "log",
                    WriteModeReader.KEY),
            LaunchReader.KEYS);

    private SystemFile() {}

    public static SystemDescription read(Path file) throws IOException {
        Path original = SystemText.original(file);
        return parse(original.toString(), YamlMap.textOf(original));
    }

    public static SystemDescription parse(String file, String text) {
        YamlMap yaml = YamlMap.parse(file, text).expanding(SystemText::withVariables);
        DriverKind kind = Drivers.of(yaml);
        Drivers.refuseKeysOfOthers(yaml, kind, KEYS);
        yaml.allowing(Fields.concat(KEYS, kind.keys()));
        String name = yaml.text("name");
        if (!name.matches("[a-z0-9][a-z0-9-]*")) {
            throw yaml.mistake(
                    "name", "'" + name + "' is not a valid name: use lower-case letters, digits and dashes.");
        }
        Map<String, InetSocketAddress> endpoints = endpoints(yaml);
        String description = yaml.text("description");
        Launch launch = yaml.has("command") ? LaunchReader.launch(yaml, kind.ports()) : null;
        Port first = kind.ports().get(0);
        List<Port> ports = yaml.has("ports") ? PortReader.ports(yaml) : kind.ports();
        NodeShape node = endpoints.isEmpty()
                ? new NodeShape(ports, Placeholders.ofNode(ports))
                : new NodeShape(List.of(first), Endpoints.placeholders(first.name()));
        int clientPort = endpoints.values().stream()
                .mapToInt(InetSocketAddress::getPort)
                .findFirst()
                .orElse(0);
        Driver driver = kind.read(yaml, node);
        StoreTraits traits = CapabilityReader.traits(yaml, driver);
        Set<Capability> capabilities = new HashSet<>(traits.capabilities());
        Map<String, Operation> operations = Operation.read(yaml, node, capabilities);
        operations.keySet().forEach(operation -> capabilities.add(Capability.ofOperation(operation)));
        return new SystemDescription(
                name,
                description,
                launch,
                ComposeReader.read(yaml, node.ports(), clientPort),
                endpoints,
                yaml.has("faults")
                        ? FaultCommandReader.read(yaml, new Endpoints(endpoints, first.name(), ""))
                        : FaultCommands.NONE,
                operations,
                driver,
                WriteModeReader.modes(yaml, kind, node),
                LaunchReader.checks(yaml, node.placeholders()),
                node.ports(),
                traits.with(capabilities),
                yaml.has("log") ? LogReader.log(yaml.map("log")) : LogRules.general(),
                SystemText.of(file, text));
    }

    /** Returns the endpoints of an external cluster, or none if Minos or Compose starts the nodes. */
    private static Map<String, InetSocketAddress> endpoints(YamlMap yaml) {
        if (yaml.has(ComposeReader.KEY) && !yaml.has("command") && !yaml.has("endpoints")) {
            for (String key : Fields.concat(LaunchReader.KEYS, List.of("join", "faults"))) {
                if (yaml.has(key) && !ComposeReader.SHARED_KEYS.contains(key)) {
                    throw yaml.mistake(key, "'" + key + "' does not apply to nodes that a Compose file runs.");
                }
            }
            return Map.of();
        }
        if (yaml.has("command") == yaml.has("endpoints")) {
            throw yaml.mistake(
                    yaml.has("command") ? "endpoints" : "name",
                    "Give either 'command', to start nodes, or 'endpoints', to test an external cluster."
                            + (yaml.has("command") ? "" : " With --compose, 'compose' is enough."));
        }
        if (yaml.has("command")) {
            if (yaml.has("faults")) {
                throw yaml.mistake(
                        "faults",
                        "'faults' applies to an external cluster ('endpoints'), not to nodes that Minos starts.");
            }
            return Map.of();
        }
        Map<String, InetSocketAddress> endpoints =
                Fields.named(yaml, "endpoints", node -> Fields.address(yaml.map("endpoints"), node));
        if (endpoints.isEmpty()) {
            throw yaml.mistake("endpoints", "List at least one endpoint.");
        }
        // Only some drivers have 'join', so it is not among the launch keys.
        for (String key : Fields.concat(LaunchReader.KEYS, List.of("join"))) {
            if (yaml.has(key)) {
                throw yaml.mistake(
                        key,
                        "'" + key + "' applies to nodes that Minos starts, not to an external cluster ('endpoints').");
            }
        }
        return endpoints;
    }
}
