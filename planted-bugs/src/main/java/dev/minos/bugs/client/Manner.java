package dev.minos.bugs.client;

import dev.minos.system.MinosSystem;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A style of client; as a system it is healthy nodes with such clients. Safe for use by many threads. */
public abstract class Manner extends StandardNodes {
    /** The same nodes with such clients. */
    public SystemUnderTest around(MinosSystem nodes, long seed) {
        return new WithClients(nodes, (node, timeout) -> client(new Http(node, nodes.address(node), timeout), seed));
    }

    /** One client; belongs to one thread. */
    abstract SystemClient client(Http http, long seed);

    @Override
    public final SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        return around(new MinosSystem(nodes, directory, nodeOptions, seed, rig), seed);
    }
}
