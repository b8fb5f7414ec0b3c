package dev.minos.bugs.client;

import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.minos.MinosClient;
import dev.minos.testbed.minos.MinosSystem;

/** One request for each read and write, as without this package. */
public final class Plain extends Manner {
    @Override
    public SystemUnderTest around(MinosSystem nodes, long seed) {
        return nodes;
    }

    @Override
    SystemClient client(MinosClient usual, long seed) {
        return new Asking(usual);
    }
}
