package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The JDBC driver at work on one cluster. */
final class JdbcConnector implements Connector {
    private static final Duration SETUP_PATIENCE = Duration.ofSeconds(30);

    private final JdbcDriver driver;
    private final Nodes nodes;
    private final JdbcStatus statuses;
    private final Map<String, UnansweredWrites> unanswered = new ConcurrentHashMap<>();

    JdbcConnector(JdbcDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
        this.statuses = new JdbcStatus(driver, nodes);
    }

    @Override
    public DriverClient client(String node, Duration timeout, UnexplainedTally unexplained) {
        return new JdbcClient(
                driver,
                nodes,
                node,
                timeout,
                unexplained,
                unanswered.computeIfAbsent(node, its -> new UnansweredWrites()));
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return statuses.ask(node);
    }

    @Override
    public void requireFit(List<String> started) throws DescriptionMismatchException {
        statuses.requireFit(started);
    }

    @Override
    public String explain(List<String> started) {
        return statuses.explain(started);
    }

    /** At the leader, or else at the first node. */
    @Override
    public void setUp() throws IOException {
        if (driver.setup().isEmpty()) {
            return;
        }
        String node = nodes.names().stream()
                .filter(this::leads)
                .findFirst()
                .orElse(nodes.names().get(0));
        Attempt attempt = new Attempt(Mode.AUTOCOMMIT);
        try (Link link = new Link(driver.database(), nodes.values(node), Mode.AUTOCOMMIT, SETUP_PATIENCE)) {
            link.run(attempt, connection -> {
                attempt.execute(connection, driver.setup());
                return true;
            });
        } catch (SQLException e) {
            String message = Objects.requireNonNullElse(
                            attempt.location(), driver.database().location())
                    + ": The set-up failed at " + node + ": " + driver.text(e) + "\n  request   "
                    + Excerpt.of(driver.database().masked(attempt.statements()));
            throw ErrorRules.isSilence(e) ? new IOException(message) : new DescriptionMismatchException(message);
        }
    }

    private boolean leads(String node) {
        try {
            return driver.status().leads() != null && status(node).leads();
        } catch (IOException unreachable) {
            return false;
        }
    }

    @Override
    public void close() {
        statuses.close();
    }
}
