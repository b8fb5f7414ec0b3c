package dev.minos.drivers.driver;

import dev.minos.system.Request;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.WriteModes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A write mode of a system file.
 *
 * @param driver the file's driver with the mode's changes; only its write and its send are used
 */
public record WriteMode(WriteModes.Mode declared, Driver driver) {
    /** Sends a write or a message in a write mode with that mode's driver, and all else as usual. Belongs to one thread. */
    static final class Client implements DriverClient {
        private final Map<String, Connector> writers;
        private final Function<Connector, DriverClient> open;
        private final DriverClient usual;
        private final Map<String, DriverClient> clients = new HashMap<>();

        Client(Map<String, Connector> writers, Connector connector, Function<Connector, DriverClient> open) {
            this.writers = writers;
            this.open = open;
            this.usual = open.apply(connector);
        }

        @Override
        public Completion attempt(Request request) {
            if (request instanceof Logs.Send send && send.writeMode() != null) {
                return clients.computeIfAbsent(send.writeMode(), this::connect).attempt(send);
            }
            return request instanceof WriteModes.Write write
                    ? clients.computeIfAbsent(write.writeMode(), this::connect).attempt(write.plain())
                    : usual.attempt(request);
        }

        private DriverClient connect(String name) {
            Connector writer = writers.get(name);
            if (writer == null) {
                throw new IllegalArgumentException("there is no write mode '" + name + "'");
            }
            return open.apply(writer);
        }

        @Override
        public void close() {
            usual.close();
            clients.values().forEach(DriverClient::close);
            clients.clear();
        }
    }
}
