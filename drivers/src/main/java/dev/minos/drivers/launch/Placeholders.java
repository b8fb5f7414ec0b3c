package dev.minos.drivers.launch;

import dev.minos.system.Port;
import dev.minos.system.Wiring;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The names in braces that describe a node, and their values in a cluster. Each port adds its own. */
public final class Placeholders {
    /** The directory in which minos was started. */
    public static final String HERE = System.getProperty("user.dir");

    private static final String FIRST = "first-";
    /** Marks a client port as another node reaches it, through their link. */
    private static final String PEER = "peer-";

    private static final String PORT = "-port";

    private static final String HOME = "home";
    private static final String NUMBER = "number";
    private static final String INDEX = "index";

    private final Launch launch;
    private final Wiring wiring;
    private final List<String> nodes;
    private final Set<String> used;

    /** @param more the placeholders in use outside the launch */
    public Placeholders(Launch launch, Set<String> more, Wiring wiring, List<String> nodes) {
        this.launch = launch;
        this.wiring = wiring;
        this.nodes = nodes;
        this.used = new HashSet<>(launch.placeholders());
        used.addAll(more);
    }

    /** The names that describe a node itself. */
    public static List<String> ofNode(List<Port> ports) {
        List<String> names = new ArrayList<>(List.of("id", "count", "data", "here", "host"));
        ports.forEach(port -> names.addAll(List.of(port.name(), port.name() + PORT)));
        ofMember(ports).stream()
                .filter(name -> !List.of("id", NUMBER, INDEX).contains(name) || hasPort(ports, name))
                .forEach(name -> names.add(FIRST + name));
        Stream.of(HOME, NUMBER, INDEX).filter(name -> !hasPort(ports, name)).forEach(names::add);
        return names;
    }

    /** The names that describe a member to another node. */
    public static List<String> ofMember(List<Port> ports) {
        List<String> names = new ArrayList<>(List.of("id", "host"));
        for (Port port : ports) {
            names.addAll(List.of(port.name(), port.name() + PORT));
            if (port.kind() == Port.Kind.CLIENT) {
                names.addAll(List.of(PEER + port.name(), PEER + port.name() + PORT));
            }
        }
        Stream.of(NUMBER, INDEX).filter(name -> !hasPort(ports, name)).forEach(names::add);
        return names;
    }

    /** A port named {@code home}, {@code number} or {@code index} hides that placeholder. */
    private static boolean hasPort(List<Port> ports, String name) {
        return ports.stream().anyMatch(port -> port.name().equals(name));
    }

    /** The values of {@link #ofNode} and of the lists of peers at a node, in a cluster of these members. */
    public Map<String, String> values(String node, Path home, Path data, List<String> members) {
        Map<String, String> values = member(node, node);
        member(node, nodes.get(0)).forEach((name, value) -> values.putIfAbsent(FIRST + name, value));
        values.put("count", Integer.toString(members.size()));
        values.putIfAbsent(HOME, home.toString());
        values.put("data", data.toString());
        values.put("here", HERE);
        launch.peers().addTo(values, node, members, peer -> member(node, peer));
        return Map.copyOf(values);
    }

    /** A member as a node reaches it. */
    private Map<String, String> member(String node, String member) {
        Map<String, String> values = new HashMap<>(Map.of("id", member, "host", host(wiring.httpOf(member))));
        values.put(NUMBER, Integer.toString(nodes.indexOf(member) + 1));
        values.put(INDEX, Integer.toString(nodes.indexOf(member)));
        for (Port port : wiring.ports()) {
            String name = port.name();
            if (port.kind() == Port.Kind.PEER) {
                put(values, name, wiring.between(node, member, name));
                continue;
            }
            put(values, name, wiring.address(member, name));
            // Behind proxies every such address is one more listening socket.
            put(
                    values,
                    PEER + name,
                    isUsed(PEER + name) ? wiring.between(node, member, name) : wiring.address(member, name));
        }
        return values;
    }

    private boolean isUsed(String name) {
        return List.of(name, name + PORT, FIRST + name, FIRST + name + PORT).stream()
                .anyMatch(used::contains);
    }

    private static void put(Map<String, String> values, String name, InetSocketAddress address) {
        values.put(name, host(address) + ":" + address.getPort());
        values.put(name + PORT, Integer.toString(address.getPort()));
    }

    private static String host(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }
}
