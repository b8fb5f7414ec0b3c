package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The one network of a project's copy, and a fixed address for each container, which a restart keeps. It is internal,
 * so the copy reaches neither the user's running project nor other machines. Immutable once created.
 */
final class Subnet {
    private final Map<String, InetAddress> addresses = new HashMap<>();
    /** The fixed addresses and subnets of the file that had to change. */
    private final Map<String, String> moved = new HashMap<>();

    private final String cidr;
    private final InetAddress gateway;

    Subnet(ProjectLayout layout, String cidr, String gateway) throws IOException {
        this.cidr = cidr;
        int base = ByteBuffer.wrap(InetAddress.getByName(cidr.split("/", 2)[0]).getAddress())
                .getInt();
        this.gateway = gateway.isEmpty() ? address(base + 1) : InetAddress.getByName(gateway);
        List<String> declared = declared(layout).stream()
                .map(config -> config.path("subnet").asText())
                .toList();
        boolean kept = declared.equals(List.of(cidr));
        Set<String> taken = new HashSet<>(Set.of(this.gateway.getHostAddress()));
        layout.instances().forEach(instance -> taken.addAll(fixed(instance)));
        declared.stream().filter(old -> !kept).forEach(old -> moved.put(old, cidr));
        int next = base + 1;
        for (ProjectLayout.Instance instance : layout.instances()) {
            List<String> fixed = fixed(instance);
            InetAddress address;
            if (kept && !fixed.isEmpty()) {
                address = InetAddress.getByName(fixed.get(0));
            } else {
                do {
                    address = address(++next);
                } while (taken.contains(address.getHostAddress()));
            }
            addresses.put(instance.id(), address);
            for (String old : fixed) {
                if (!old.equals(address.getHostAddress())) {
                    moved.put(old, address.getHostAddress());
                }
            }
        }
    }

    /** With the file's own subnet if it is free, and otherwise with one that the engine picks. */
    static Subnet create(Engine engine, ProjectLayout layout, String name, List<String> labels) throws IOException {
        List<String> create = Commands.concat(List.of("network", "create", "--internal"), labels);
        List<JsonNode> declared = declared(layout);
        if (declared.size() == 1) {
            String cidr = declared.get(0).path("subnet").asText();
            String gateway = declared.get(0).path("gateway").asText("");
            List<String> options = gateway.isEmpty()
                    ? List.of("--subnet", cidr, name)
                    : List.of("--subnet", cidr, "--gateway", gateway, name);
            if (engine.attempt(Commands.concat(create, options).toArray(String[]::new))
                            .code()
                    == 0) {
                return new Subnet(layout, cidr, gateway);
            }
        }
        for (int attempt = 1; ; attempt++) {
            engine.run(Commands.concat(create, List.of(name)));
            JsonNode network = engine.inspect("network", name);
            if (network.has("subnets")) {
                return new Subnet(layout, network.at("/subnets/0/subnet").asText(), "");
            }
            // Docker allows fixed addresses only in a subnet that was asked for. Another run may take it in between.
            String cidr = network.at("/IPAM/Config/0/Subnet").asText();
            engine.run("network", "rm", name);
            try {
                engine.run(Commands.concat(create, List.of("--subnet", cidr, name)));
                return new Subnet(layout, cidr, "");
            } catch (IOException e) {
                if (attempt == 3) {
                    throw e;
                }
            }
        }
    }

    private static List<JsonNode> declared(ProjectLayout layout) {
        return Service.elements(layout.file().section("networks")).stream()
                .flatMap(network -> Service.elements(network.at("/ipam/config")).stream())
                .filter(config -> config.path("subnet").asText().matches("[\\d.]+/\\d+"))
                .toList();
    }

    private static List<String> fixed(ProjectLayout.Instance instance) {
        return Service.elements(instance.service().json().path("networks")).stream()
                .map(network -> network.path("ipv4_address").asText(""))
                .filter(address -> address.matches("\\d+(\\.\\d+){3}"))
                .toList();
    }

    private static InetAddress address(int bits) throws IOException {
        return InetAddress.getByAddress(ByteBuffer.allocate(4).putInt(bits).array());
    }

    InetAddress address(String id) {
        return Objects.requireNonNull(addresses.get(id), id);
    }

    /** A container's names, also followed by those of its networks in the user's project, as Docker resolves them. */
    static List<String> names(ProjectLayout layout, ProjectLayout.Instance instance) {
        ComposeFile file = layout.file();
        List<String> keys = Service.names(instance.service().json().path("networks"));
        List<String> names = layout.aliases(instance);
        Stream<String> qualified = (keys.isEmpty() ? List.of("default") : keys)
                .stream()
                        .map(key -> {
                            JsonNode network = file.section("networks").path(key);
                            return network.path("name")
                                    .asText(
                                            network.path("external").asBoolean()
                                                    ? key
                                                    : file.projectName() + "_" + key);
                        })
                        .flatMap(network -> names.stream().map(name -> name + "." + network));
        return Stream.concat(names.stream(), qualified).distinct().toList();
    }

    /** Lines as in {@code /etc/hosts}. A single node may announce itself as localhost. */
    List<String> hosts(ProjectLayout layout) {
        return layout.instances().stream()
                .map(one ->
                        address(layout.owner(one).id()).getHostAddress() + " " + String.join(" ", names(layout, one))
                                + (layout.nodes().equals(List.of(one.id())) ? " localhost" : ""))
                .toList();
    }

    /** The container that has this name or address, or else publishes this port on the host; unchanged if none. */
    InetSocketAddress resolve(ProjectLayout layout, InetSocketAddress announced) {
        String host = announced.getHostString();
        for (ProjectLayout.Instance instance : layout.instances()) {
            InetAddress address = address(layout.owner(instance).id());
            if (address.getHostAddress().equals(host)
                    || names(layout, instance).stream().anyMatch(host::equalsIgnoreCase)) {
                return new InetSocketAddress(address, announced.getPort());
            }
            for (Map.Entry<Integer, Integer> port : instance.service().ports().entrySet()) {
                if (port.getValue() == announced.getPort() && host.matches("localhost|127\\.[\\d.]+")) {
                    return new InetSocketAddress(address, port.getKey());
                }
            }
        }
        return announced;
    }

    /** False if the engine keeps its networks in a virtual machine, on another host or in a rootless namespace. */
    boolean isReachable() throws IOException {
        return NetworkInterface.getByInetAddress(gateway) != null;
    }

    boolean hasMoved() {
        return !moved.isEmpty();
    }

    /** The text with the file's fixed addresses replaced by those in use. */
    String rewrite(String text) {
        return Pattern.compile("(?<![\\d.])(\\d+(?:\\.\\d+){3})(/\\d+)?")
                .matcher(text)
                .replaceAll(found -> moved.getOrDefault(
                        found.group(),
                        moved.getOrDefault(found.group(1), found.group(1))
                                + found.group().substring(found.group(1).length())));
    }

    @Override
    public String toString() {
        return cidr;
    }
}
