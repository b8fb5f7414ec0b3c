package dev.minos.system.described.internal.driver;

import dev.minos.system.Request;
import dev.minos.system.internal.spi.WriteModes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A write mode of a system file.
 *
 * @param driver the file's driver with the mode's changes; only its write is used
 */
public record WriteMode(WriteModes.Mode declared, Driver driver) {
    /** Sends each {@link WriteModes.Write} with its mode's driver, and all else as usual. Belongs to one thread. */
    static final class Client implements DriverClient {
        private final List<WriteMode> modes;
        private final Nodes nodes;
        private final Function<Connector, DriverClient> open;
        private final DriverClient usual;
        private final Map<String, Connection> connections = new HashMap<>();

        private record Connection(Connector connector, DriverClient client) {}

        Client(List<WriteMode> modes, Nodes nodes, Connector connector, Function<Connector, DriverClient> open) {
            this.modes = modes;
            this.nodes = nodes;
            this.open = open;
            this.usual = open.apply(connector);
        }

        @Override
        public Completion attempt(Request request) {
            return request instanceof WriteModes.Write write
                    ? connections
                            .computeIfAbsent(write.writeMode(), this::connect)
                            .client()
                            .attempt(write.plain())
                    : usual.attempt(request);
        }

        private Connection connect(String name) {
            Connector connector = modes.stream()
                    .filter(mode -> mode.declared().name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no write mode '" + name + "'"))
                    .driver()
                    .connect(nodes);
            return new Connection(connector, open.apply(connector));
        }

        @Override
        public void close() {
            usual.close();
            for (Connection connection : connections.values()) {
                connection.client().close();
                connection.connector().close();
            }
            connections.clear();
        }
    }
}
