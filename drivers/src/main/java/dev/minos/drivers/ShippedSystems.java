package dev.minos.drivers;

import dev.minos.fault.internal.support.Bundled;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import java.util.List;
import java.util.Optional;

/** The system files that come with Minos: {@code systems/*.yaml} of the source tree, read from the class path. */
public final class ShippedSystems {
    private static final String ROOT = "/dev/minos/systems/";
    private static final List<String> NAMES = List.of(
            "cassandra",
            "consul",
            "etcd",
            "galera",
            "kafka",
            "mariadb",
            "mongodb",
            "nats",
            "patroni",
            "postgres",
            "postgres-replica",
            "pysyncobj",
            "raftdb",
            "redis",
            "redis-cluster",
            "redis-sentinel",
            "rqlite",
            "zookeeper");

    private ShippedSystems() {}

    /** The names that {@code --system} accepts for them, sorted. */
    public static List<String> names() {
        return NAMES;
    }

    public static List<SystemDescription> all() {
        return NAMES.stream().map(ShippedSystems::read).toList();
    }

    public static Optional<SystemDescription> named(String name) {
        return NAMES.contains(name) ? Optional.of(read(name)) : Optional.empty();
    }

    private static SystemDescription read(String name) {
        String file = name + ".yaml";
        return SystemFile.parse(file, Bundled.text(ShippedSystems.class, ROOT + file));
    }
}
