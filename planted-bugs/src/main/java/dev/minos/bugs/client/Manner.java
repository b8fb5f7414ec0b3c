package dev.minos.bugs.client;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.testbed.minos.MinosClient;
import dev.minos.testbed.minos.MinosSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A style of client; as a system it is healthy nodes with such clients. Safe for use by many threads. */
public abstract class Manner extends StandardNodes {
    /** Returns the given nodes as a system whose clients have this style. */
    public SystemUnderTest around(MinosSystem nodes, long seed) {
        return new ForwardingSystem(nodes) {
            @Override
            public SystemClient client(String node, Duration timeout) {
                URI address = URI.create(nodes.address(node));
                return Manner.this.client(new MinosClient(node, HttpExchange.addressOf(address), timeout), seed);
            }
        };
    }

    /** One client; belongs to one thread. */
    abstract SystemClient client(MinosClient usual, long seed);

    @Override
    public final SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        return around(new MinosSystem(nodes, directory, nodeOptions, seed, rig), seed);
    }
}
