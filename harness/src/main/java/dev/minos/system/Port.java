package dev.minos.system;

import java.util.List;

/**
 * A TCP port that every node of a system listens on. The testbed picks its number.
 *
 * @param name lower-case letters, digits and dashes, with a letter first
 */
public record Port(String name, Kind kind) {
    /** The ports of a system that declares none. */
    public static final List<Port> STANDARD = List.of(client("http"), peer("raft"));

    /** Who connects to a port. */
    public enum Kind {
        /** The testbed's clients, which no network fault affects. */
        CLIENT,
        /** The other nodes, through the links that faults break. */
        PEER
    }

    public Port {
        if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' is not a valid name for a port: use lower-case letters, digits and dashes, with a letter first");
        }
    }

    public static Port client(String name) {
        return new Port(name, Kind.CLIENT);
    }

    public static Port peer(String name) {
        return new Port(name, Kind.PEER);
    }
}
