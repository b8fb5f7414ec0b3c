package dev.minos.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes clusters of a store that no file can describe: a class with a public constructor without parameters, named with
 * {@code minos run --system CLASS} and found on the class path ({@code MINOS_CLASSPATH}).
 */
public interface SystemFactory {
    /** The node option that names the program or build that nodes restart as; {@code --upgrade-to} sets it. */
    String UPGRADE_OPTION = "upgrade-to";

    /** The store's read modes under its own names, strongest first. Minos refuses a class that declares none. */
    default List<ReadMode> readModes() {
        return List.of();
    }

    /** What the store supports beyond reads and writes. Default: nothing. */
    default Set<Capability> capabilities() {
        return Set.of();
    }

    /** The node options of scenarios that it supports. */
    default Set<String> options() {
        return Set.of();
    }

    /**
     * A cluster of this many nodes, not yet started.
     *
     * @param directory where a directory for each node belongs, with {@code node.log} in it
     * @param nodeOptions settings that a scenario asks for, as name and value
     * @param seed determines every random choice
     * @param rig what faults of the scenario must be able to break beside processes and links
     */
    SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException;
}
