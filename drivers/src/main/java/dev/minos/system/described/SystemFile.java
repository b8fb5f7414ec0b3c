package dev.minos.system.described;

import dev.minos.system.LogRules;
import dev.minos.system.described.internal.HttpApi;
import dev.minos.system.described.internal.file.CapabilityReader;
import dev.minos.system.described.internal.file.EndpointReader;
import dev.minos.system.described.internal.file.LaunchReader;
import dev.minos.system.described.internal.file.LogReader;
import dev.minos.system.described.internal.file.RequestReader;
import dev.minos.system.described.internal.launch.Launch;
import dev.minos.system.described.internal.launch.Placeholders;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Reads the description of a system from YAML; {@code docs/reference/system.md} explains every line of it, and its schema is
 * {@code systems/system.schema.json}.
 */
public final class SystemFile {
    static final List<String> KEYS = List.of(
            "name",
            "description",
            "program",
            "requires",
            "network",
            "ports",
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
            "capabilities",
            "requests",
            "errors",
            "log");

    private SystemFile() {}

    public static SystemDescription read(Path file) throws IOException {
        return parse(file.toString(), YamlMap.textOf(file));
    }

    static SystemDescription parse(String file, String text) {
        YamlMap yaml = YamlMap.parse(file, text).allowing(KEYS);
        String name = yaml.text("name");
        if (!name.matches("[a-z0-9][a-z0-9-]*")) {
            throw yaml.mistake(
                    "name", "'" + name + "' is not a valid name: use lower-case letters, digits and dashes.");
        }
        Map<String, InetSocketAddress> endpoints = endpoints(yaml);
        String description = yaml.text("description");
        Launch launch = yaml.has("command") ? LaunchReader.launch(yaml) : null;
        HttpApi api = new HttpApi(
                yaml.has("tls") ? EndpointReader.tls(yaml) : null,
                launch == null
                        ? RequestReader.status(yaml.map("status"), EndpointReader.PORTS, EndpointReader.PLACEHOLDERS)
                        : RequestReader.status(yaml.map("status"), launch.ports(), Placeholders.ofNode(launch.ports())),
                RequestReader.requests(yaml));
        return new SystemDescription(
                name,
                description,
                launch,
                endpoints,
                api,
                CapabilityReader.capabilities(yaml, api),
                yaml.has("log") ? LogReader.log(yaml.map("log")) : LogRules.general(),
                text);
    }

    /** Empty for a file that starts its nodes. */
    private static Map<String, InetSocketAddress> endpoints(YamlMap yaml) {
        if (yaml.has("command") == yaml.has("endpoints")) {
            throw yaml.mistake(
                    yaml.has("command") ? "endpoints" : "name",
                    "Give either 'command', to start nodes, or 'endpoints', to test an external cluster.");
        }
        if (yaml.has("command")) {
            return Map.of();
        }
        Map<String, InetSocketAddress> endpoints = EndpointReader.endpoints(yaml);
        for (String key : LaunchReader.KEYS) {
            if (yaml.has(key)) {
                throw yaml.mistake(
                        key,
                        "'" + key + "' applies to nodes that Minos starts, not to an external cluster ('endpoints').");
            }
        }
        return endpoints;
    }
}
