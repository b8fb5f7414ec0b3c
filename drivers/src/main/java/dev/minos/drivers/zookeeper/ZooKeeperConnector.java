package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/** The ZooKeeper driver at work on one cluster. */
final class ZooKeeperConnector implements Connector {
    private static final Duration CLEANING_PATIENCE = Duration.ofSeconds(3);
    /** Keeps a multi well below the server's limit of 1 MB. */
    private static final int DELETES_PER_CALL = 500;

    private final ZooKeeperDriver driver;
    private final Nodes nodes;
    private final Layout layout;
    private final Sessions sessions;
    private final ZooKeeperStatus statuses;

    ZooKeeperConnector(ZooKeeperDriver driver, Nodes nodes) {
        this.driver = driver;
        this.nodes = nodes;
        this.layout = Layout.under(driver.parent(), nodes.keyPrefix());
        this.sessions = new Sessions(nodes, driver.auth());
        this.statuses = new ZooKeeperStatus(nodes);
    }

    @Override
    public DriverClient client(String node, Duration timeout, UnexplainedTally unexplained) {
        return new ZooKeeperClient(driver, layout, sessions, node, timeout, unexplained);
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return statuses.ask(node);
    }

    @Override
    public String explain(List<String> started) {
        return statuses.explain(started);
    }

    /** Removes the run's znodes from an external cluster, through the first node that can. */
    @Override
    public void close() {
        try (sessions) {
            boolean isClean = nodes.keyPrefix().isEmpty() || !sessions.wasUsed();
            for (String node : nodes.names()) {
                isClean = isClean || removeRoot(node);
            }
        }
    }

    private boolean removeRoot(String node) {
        long deadline = System.nanoTime() + CLEANING_PATIENCE.toNanos();
        try {
            Calls calls = new Calls(sessions.open(node).await(deadline), driver.errors(), deadline);
            calls.sync(layout.root());
            if (!(calls.read(List.of(Op.getChildren(layout.root()))).get(0)
                    instanceof OpResult.GetChildrenResult root)) {
                return true;
            }
            List<Op> deletes = root.getChildren().stream()
                    .map(child -> Op.delete(layout.root() + "/" + child, Calls.ANY_VERSION))
                    .toList();
            for (int from = 0; from < deletes.size(); from += DELETES_PER_CALL) {
                calls.change(deletes.subList(from, Math.min(deletes.size(), from + DELETES_PER_CALL)));
            }
            return calls.change(List.of(Op.delete(layout.root(), Calls.ANY_VERSION)))
                    .isOk();
        } catch (IOException | Calls.Stop e) {
            return false;
        }
    }
}
