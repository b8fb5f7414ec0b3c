package dev.minos.scenario.internal.execute.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Records when each node's disk had an fsync, so that a story can tell that none had. The class is thread-safe. */
final class FsyncTimes {
    /** A node with more is left out, as if its disk had not been observed. */
    private static final int MOST_OF_A_NODE = 100_000;

    private final ObjectNode byNode = JsonNodeFactory.instance.objectNode();

    synchronized void observe(String node) {
        byNode.putArray(node);
    }

    synchronized void add(String node, long nanos) {
        if (byNode.get(node) instanceof ArrayNode times && times.add(nanos).size() > MOST_OF_A_NODE) {
            byNode.remove(node);
        }
    }

    synchronized String json() {
        return byNode + "\n";
    }
}
