package dev.minos.drivers.driver;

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
            return wrapper.apply(open.apply(node));
        }
        PrimaryClient.Finder finder = primaries.finder(system::status, system.nodes(), node);
        return wrapper.apply(new PrimaryClient(driver.routing(), node, timeout, finder, open));
    }

    @Override
    public void close() {
        try (connector) {
            writers.values().forEach(Connector::close);
        }
    }
}
