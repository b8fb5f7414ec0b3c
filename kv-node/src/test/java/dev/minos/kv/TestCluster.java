package dev.minos.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Starts and stops nodes n1, n2, … on free loopback ports. {@link TestNode} says which of them need to be processes. One
 * test thread starts and stops them; any may send requests.
 */
public final class TestCluster extends ClusterClient implements AutoCloseable {
    private final Path directory;
    private final List<String> flags;
    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();

    private TestCluster(Path directory, int size, NodeHttp http, String... flags) {
        super(http);
        this.directory = directory;
        this.flags = List.of(flags);
        for (int i = 1; i <= size; i++) {
            add("n" + i);
        }
    }

    /** A cluster of which no node has been started. */
    public static TestCluster prepare(Path directory, int size, String... flags) {
        return new TestCluster(directory, size, new NodeHttp(null, null), flags);
    }

    /** The same over HTTPS. Requests carry the token unless they have their own. */
    public static TestCluster prepareSecured(
            Path directory, int size, TestCertificates tls, String token, String... flags) {
        return new TestCluster(directory, size, new NodeHttp(tls, token), flags);
    }

    /** Starts nodes in this JVM and waits until all are ready. */
    public static TestCluster embedded(Path directory, int size, String... flags) throws Exception {
        return prepare(directory, size, flags).start();
    }

    /** Starts nodes as processes and waits until all are ready. */
    public static TestCluster processes(Path directory, int size, String... flags) throws Exception {
        TestCluster cluster = prepare(directory, size, flags);
        cluster.nodes.forEach(TestNode::runAsProcess);
        return cluster.start();
    }

    /** These nodes will be processes. */
    public TestCluster withProcesses(String... ids) {
        List.of(ids).forEach(id -> node(id).runAsProcess());
        return this;
    }

    /** Starts all nodes and waits until they are ready. On failure none is left running. */
    public TestCluster start() throws Exception {
        try {
            for (String id : ids()) {
                launch(id);
            }
            leader();
            ids().forEach(this::awaitReady);
            return this;
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    @Override
    public List<String> ids() {
        return nodes.stream().map(node -> node.id).toList();
    }

    @Override
    public TestNode node(String id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    /** Gives a further node its addresses, and starts nothing. */
    public TestNode add(String id) {
        nodes.add(new TestNode(id, data(id)));
        return node(id);
    }

    public Path data(String id) {
        return directory.resolve(id);
    }

    /** @param ownFlags replace the cluster's flags, if there are any */
    public void launch(String id, String... ownFlags) throws IOException {
        launch(id, peers(nodes), ownFlags);
    }

    /** Starts a node that is a cluster of its own. */
    public void launchAlone(String id) throws IOException {
        launch(id, List.of());
    }

    /** Starts a node with any list of peers, also of other clusters. */
    public void launchAmong(String id, TestNode... peers) throws IOException {
        launch(id, peers(List.of(peers)));
    }

    /** Starts a new or known node with {@code --join}. */
    public void join(String id, String via, String... ownFlags) throws IOException {
        if (!ids().contains(id)) {
            add(id);
        }
        launch(id, List.of("--join", node(via).http), ownFlags);
    }

    private void launch(String id, List<String> membership, String... ownFlags) throws IOException {
        List<String> all = new ArrayList<>(membership);
        all.addAll(ownFlags.length == 0 ? flags : List.of(ownFlags));
        node(id).launch(all);
    }

    private static List<String> peers(List<TestNode> members) {
        return List.of(
                "--peers",
                members.stream()
                        .map(node -> node.id + "=" + node.raft + "/" + node.http)
                        .collect(Collectors.joining(",")));
    }

    /** Waits until a node started with {@code --join} has recorded that it is a member. */
    public void awaitJoined(String id) {
        await(id + " to join", () -> DataFiles.hasJoined(data(id)));
    }

    public boolean alive(String id) {
        return node(id).isAlive();
    }

    /** SIGKILL, for a process only. */
    public void kill(String id) throws InterruptedException {
        node(id).process().kill();
    }

    /** An orderly shutdown, in which a leader hands over. */
    public void stop(String id) {
        stop(List.of(id));
    }

    public void stop(List<String> ids) {
        ids.forEach(id -> node(id).run().terminate());
        ids.forEach(this::awaitExit);
    }

    /** Returns the exit code. */
    public int awaitExit(String id) {
        await(id + " to exit", () -> !alive(id));
        return node(id).run().exitCode();
    }

    /** Everything that the node has written, for a process only. */
    public String log(String id) {
        return node(id).process().output();
    }

    /** Has the reason of a failed start, for any node. */
    public String output(String id) {
        return node(id).output();
    }

    /** The index at which a node's log on disk begins; -1 when that cannot be seen just now. */
    public long firstLogIndex(String id) {
        return DataFiles.firstLogIndex(data(id));
    }

    @Override
    public void close() throws InterruptedException {
        for (TestNode node : nodes) {
            node.discard();
        }
        await("all nodes to exit", () -> nodes.stream().noneMatch(TestNode::isAlive));
    }
}
