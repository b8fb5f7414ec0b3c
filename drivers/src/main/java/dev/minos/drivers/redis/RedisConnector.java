package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.PrimaryClient;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The Redis driver at work on one cluster. */
final class RedisConnector implements Connector {
    private static final Duration RESPONSE_PATIENCE = Duration.ofSeconds(5);
    private static final Duration STEP_PATIENCE = Duration.ofSeconds(15);
    /** Sentinel looks for new replicas every 10 s. */
    private static final Duration DISCOVERY_PATIENCE = Duration.ofSeconds(30);

    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    private final RedisDriver driver;
    private final Nodes nodes;
    private final RedisStatus statuses;

    private interface Step {
        void run(Links links, long deadlineNanos) throws IOException;
    }

    RedisConnector(RedisDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
        this.statuses = new RedisStatus(driver, nodes);
    }

    @Override
    public DriverClient client(String node, Duration timeout, UnexplainedTally unexplained) {
        Links links = new Links(driver, nodes);
        Function<String, DriverClient> open = server ->
                new RedisClient(driver, links, nodes.keyPrefix(), server, timeout, unexplained, new RequestNumbers());
        return driver.hasPrimary()
                ? new PrimaryClient(driver.requests().routing(), node, timeout, new RedisPrimary(links, node), open)
                : open.apply(node);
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

    @Override
    public void join(String node) throws IOException {
        String failure = "Node " + node + " could not join (" + driver.join().location() + ")";
        insist(failure, STEP_PATIENCE, (links, deadline) -> send(driver.join(), node, links, deadline));
    }

    @Override
    public void setUp() throws IOException {
        RedisDriver.Sentinel sentinel = driver.sentinel();
        if (sentinel != null && !sentinel.isExternal()) {
            insist("Sentinel could not fail over", DISCOVERY_PATIENCE, this::requireDiscovery);
        }
        if (!driver.setup().lines().isEmpty()) {
            String first = nodes.names().get(0);
            insist(
                    "The cluster could not be set up (" + driver.setup().location() + ")",
                    STEP_PATIENCE,
                    (links, deadline) -> send(
                            driver.setup(),
                            driver.hasPrimary() ? links.primary(first, deadline) : first,
                            links,
                            deadline));
        }
    }

    private void send(Commands commands, String node, Links links, long deadlineNanos) throws IOException {
        for (RedisCommand command : commands.fill(nodes.values(node))) {
            links.server(node, deadlineNanos).require(command, deadlineNanos);
        }
    }

    /** A fault that came before the Sentinels know the replicas and each other would cause no failover. */
    private void requireDiscovery(Links links, long deadlineNanos) throws IOException {
        int others = nodes.names().size() - 1;
        RedisDriver.Sentinel sentinel = Objects.requireNonNull(driver.sentinel());
        long peers = nodes.names().stream()
                        .map(node -> sentinel.address(nodes, node))
                        .distinct()
                        .count()
                - 1;
        for (String node : nodes.names()) {
            Map<String, String> view = links.sentinelsView(node, deadlineNanos);
            long replicas = RedisStatus.number(view, "num-slaves");
            long sentinels = RedisStatus.number(view, "num-other-sentinels");
            if (replicas < others || sentinels < peers) {
                throw new IOException("the Sentinel of " + node + " knows " + replicas + " of " + others
                        + " replicas and " + sentinels + " of " + peers + " other Sentinels");
            }
        }
    }

    private void insist(String failure, Duration patience, Step step) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try (Links links = new Links(driver, nodes)) {
                step.run(links, System.nanoTime() + RESPONSE_PATIENCE.toNanos());
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0
                        || nodes.hasCrashed()
                        || Thread.currentThread().isInterrupted()) {
                    throw new IOException(failure + ": " + e.getMessage() + ".", e);
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
