package dev.minos.system.internal.host;

import dev.minos.system.Port;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The declared ports of a system, validated. */
public record PortPlan(List<Port> ports) {
    private static final int HIGHEST = 65_535;

    public PortPlan {
        ports = List.copyOf(ports);
        Set<String> names = new HashSet<>();
        for (Port port : ports) {
            if (!names.add(port.name())) {
                throw new IllegalArgumentException("the port '" + port.name() + "' is declared twice");
            }
        }
        if (ports.stream().noneMatch(port -> port.kind() == Port.Kind.CLIENT)) {
            throw new IllegalArgumentException("a system needs a client port");
        }
    }

    /** The first client port. */
    public String client() {
        return names(Port.Kind.CLIENT).get(0);
    }

    /** The first peer port; without one, nodes reach each other at the first client port. */
    public String peer() {
        return names(Port.Kind.PEER).stream().findFirst().orElseGet(this::client);
    }

    private List<String> names(Port.Kind kind) {
        return ports.stream()
                .filter(port -> port.kind() == kind)
                .map(Port::name)
                .toList();
    }

    /** Numbers for nodes with addresses of their own: each kind counts up from its base and skips numbers in use. */
    public Map<String, Integer> numbered(int clientBase, int peerBase) throws IOException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        numbers.put(client(), clientBase);
        numbers.putIfAbsent(peer(), peerBase);
        for (Port port : ports) {
            if (numbers.containsKey(port.name())) {
                continue;
            }
            int base = port.kind() == Port.Kind.CLIENT ? clientBase : peerBase;
            int number = base;
            while (numbers.containsValue(number)) {
                number++;
            }
            if (number > HIGHEST) {
                throw new IOException("No port number above " + base + " is left for '" + port.name() + "'.");
            }
            numbers.put(port.name(), number);
        }
        return numbers;
    }
}
