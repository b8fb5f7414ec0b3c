package dev.minos.drivers.driver;

import dev.minos.history.Outcome;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The keys that the clients of an external cluster may have written, remembered in order to delete them. Thread-safe. */
public final class WrittenKeys {
    private static final Duration CLEANING_PATIENCE = Duration.ofSeconds(1);

    private final Set<String> written = ConcurrentHashMap.newKeySet();

    public DriverClient remembering(DriverClient client) {
        return new DriverClient() {
            @Override
            public Completion attempt(Request request) {
                if (request.changes()) {
                    written.addAll(request.keys());
                }
                return client.attempt(request);
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    /** Deletes the keys; each node is asked until it fails once. */
    public void delete(Connector connector, List<String> nodes) {
        for (String node : nodes) {
            try (DriverClient client = connector.client(node, CLEANING_PATIENCE, new UnexplainedTally())) {
                for (String key : List.copyOf(written)) {
                    if (client.execute(new Request.Delete(key)).outcome() != Outcome.OK) {
                        break;
                    }
                    written.remove(key);
                }
            }
        }
    }
}
