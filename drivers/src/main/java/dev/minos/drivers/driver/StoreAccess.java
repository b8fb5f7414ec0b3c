package dev.minos.drivers.driver;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.StoreTraits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * How one cluster of a described store is reached, whether or not Minos runs its nodes. Thread-safe.
 *
 * @param writers the connector of each write mode, by its name
 * @param wrapper applied to every client, also those of the preflight
 * @param unexplained counts for the clients of scenarios
 */
public record StoreAccess(
        SystemDescription description,
        StoreTraits traits,
        Driver driver,
        List<WriteMode> writeModes,
        Map<String, Connector> writers,
        Connector connector,
        Nodes nodes,
        UnaryOperator<DriverClient> wrapper,
        UnexplainedTally unexplained,
        Primaries primaries)
        implements AutoCloseable {
    DriverClient client(SystemUnderTest system, String node, Duration timeout, UnexplainedTally tally) {
        Function<String, DriverClient> open =
                target -> new WriteMode.Client(writers, connector, its -> its.client(target, timeout, tally));
        if (driver.routing().equals(Routing.NONE)) {
            return new Masking(wrapper.apply(open.apply(node)), this);
        }
        PrimaryClient.Finder finder = primaries.finder(system::status, system.nodes(), node);
        return new Masking(wrapper.apply(new PrimaryClient(driver.routing(), node, timeout, finder, open)), this);
    }

    /** Returns a text without the secrets of the system file and of a Compose project. */
    String masked(String text) {
        return description.secrets().masked(nodes.masked(text));
    }

    /** An error goes into the history, and may quote a secret. */
    private record Masking(DriverClient client, StoreAccess access) implements DriverClient {
        @Override
        public Completion attempt(Request request) {
            Completion done = client.attempt(request);
            Reply raw = done.reply();
            if (raw.error() == null || raw.decided()) {
                return done;
            }
            String error = access.masked(raw.error());
            Reply reply = new Reply(
                    raw.outcome(),
                    raw.value(),
                    raw.version(),
                    error,
                    raw.refusal(),
                    raw.node(),
                    raw.page(),
                    raw.data());
            return new Completion(reply, done.exchange());
        }

        @Override
        public void close() {
            client.close();
        }
    }

    @Override
    public void close() {
        try (connector) {
            writers.values().forEach(Connector::close);
        }
    }
}
