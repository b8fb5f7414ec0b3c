package dev.minos.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the clusters of a store that no system file can describe. An implementation has a public constructor without
 * parameters, is named with {@code minos run --system CLASS}, and is found on the class path ({@code MINOS_CLASSPATH}).
 */
public interface SystemFactory {
    /** The node option that names the program or build that nodes restart as; {@code --upgrade-to} sets it. */
    String UPGRADE_OPTION = "upgrade-to";

    /**
     * Returns the store's read modes under its own names, strongest first. Minos refuses a class that declares none.
     */
    default List<ReadMode> readModes() {
        return List.of();
    }

    /** Returns what the store supports beyond reads and writes. Default: nothing. */
    default Set<Capability> capabilities() {
        return Set.of();
    }

    /** Returns the names of the node options that the store supports in scenarios. */
    default Set<String> options() {
        return Set.of();
    }

    /**
     * Creates a cluster of this many nodes, without starting it.
     *
     * @param directory gets a directory for each node, with {@code node.log} in it
     * @param nodeOptions settings that a scenario asks for, as name and value
     * @param seed determines every random choice
     * @param rig what the scenario's faults need beside processes and links
     */
    SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException;
}
