package dev.minos.drivers.driver;

import dev.minos.fault.Failpoint;
import dev.minos.fault.RaftControl;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Adds and removes members at the leader. A change is requested again until the list of members shows it, so a lost
 * response does no harm. Thread-safe.
 */
public abstract class MemberControl implements RaftControl {
    /** A store may refuse a change until its members have been connected for some seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long PAUSE_NANOS = Duration.ofMillis(150).toNanos();

    protected final Nodes nodes;
    private final Connector connector;
    private final boolean tellsLeader;

    protected MemberControl(Nodes nodes, Connector connector, boolean tellsLeader) {
        this.nodes = nodes;
        this.connector = connector;
        this.tellsLeader = tellsLeader;
    }

    /** Returns the store's identifier of each node that is a member. */
    protected abstract Map<String, String> list(String asked) throws IOException;

    protected abstract void requestRemoval(String leader, String node, String member) throws IOException;

    @Override
    public List<String> members() throws IOException {
        return List.copyOf(list(leader()).keySet());
    }

    @Override
    public void remove(String node) throws IOException {
        insist("Node " + node + " could not be removed", leader -> {
            String member = list(leader).get(node);
            if (member != null) {
                requestRemoval(leader, node, member);
            }
            return List.of();
        });
    }

    @Override
    public void joinAtNextStart(String node) {
        nodes.rejoin(node, nodes.names());
    }

    protected interface Change {
        List<String> at(String leader) throws IOException;
    }

    protected List<String> insist(String otherwise, Change change) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return change.at(leader());
            } catch (IOException e) {
                if (System.nanoTime() >= deadline || Thread.currentThread().isInterrupted()) {
                    throw new IOException(otherwise + ": " + e.getMessage(), e);
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Returns the leader of the highest term, or any ready node if the file does not say how to find the leader. */
    private String leader() throws IOException {
        List<NodeStatus> ready = new ArrayList<>();
        for (String node : nodes.names()) {
            try {
                if (nodes.isRunning(node)) {
                    ready.add(connector.status(node));
                }
            } catch (IOException unreachable) {
                // The others may still have a leader.
            }
        }
        return ready.stream()
                .filter(status -> tellsLeader ? status.leads() : status.ready())
                .max(Comparator.comparingLong(NodeStatus::term))
                .orElseThrow(() -> new IOException("there is no leader"))
                .node();
    }

    @Override
    public void transfer(String to) throws IOException {
        throw unsupported();
    }

    @Override
    public Snapshot snapshot(String node) throws IOException {
        throw unsupported();
    }

    @Override
    public Snapshot purge(String node) throws IOException {
        throw unsupported();
    }

    @Override
    public String failpointsObstacle() {
        return "the nodes of this cluster have no failpoints";
    }

    @Override
    public void put(String node, String name, Failpoint.Rule rule) throws IOException {
        throw unsupported();
    }

    @Override
    public void delete(String node, String name) throws IOException {
        throw unsupported();
    }

    @Override
    public Map<String, Long> hits(String node) throws IOException {
        throw unsupported();
    }

    private static IOException unsupported() {
        return new IOException("a system file can only add and remove members");
    }
}
