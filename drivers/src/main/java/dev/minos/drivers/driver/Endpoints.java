package dev.minos.drivers.driver;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The nodes of an external cluster, each with one address.
 *
 * @param port the name of that port in placeholders
 */
public record Endpoints(Map<String, InetSocketAddress> addresses, String port, String keyPrefix) implements Nodes {
    /** The names in {@link #values}. */
    public static List<String> placeholders(String port) {
        return List.of("id", "host", port, port + "-port");
    }

    @Override
    public List<String> names() {
        return List.copyOf(addresses.keySet());
    }

    @Override
    public InetSocketAddress address(String node, String name) {
        return address(node);
    }

    @Override
    public InetSocketAddress address(String node) {
        return Objects.requireNonNull(addresses.get(node), node);
    }

    @Override
    public Map<String, String> values(String node) {
        String host = address(node).getHostString();
        String number = Integer.toString(address(node).getPort());
        return Map.of("id", node, "host", host, port, host + ":" + number, port + "-port", number);
    }

    @Override
    public boolean hasCrashed() {
        return false;
    }
}
