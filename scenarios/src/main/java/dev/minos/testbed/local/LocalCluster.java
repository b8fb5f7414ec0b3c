package dev.minos.testbed.local;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.compose.ComposeSystem;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Need;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.minos.ComposedMinos;
import dev.minos.testbed.minos.MinosSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The user's cluster, in the process that {@code minos cluster up} runs. The nodes are connected through proxies, so
 * that links can be broken too. One thread starts and closes the cluster, and any thread may inject faults.
 *
 * <p>A guard outside this process kills the nodes however this process ends ({@link dev.minos.fault.ProcessGuard}).
 */
public final class LocalCluster implements AutoCloseable {
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(10);
    private static final Duration KEYS_PATIENCE = Duration.ofSeconds(2);
    private static final String TEMPORARY = "minos-cluster-";

    private final StateFile file;
    private final FileChannel claim;
    private final Path directory;
    private final Retention retention;
    private final Consumer<String> tell;
    private final List<AutoCloseable> parts = new ArrayList<>();
    private final Map<Integer, Injection> inForce = Collections.synchronizedMap(new LinkedHashMap<>());
    private final CountDownLatch down = new CountDownLatch(1);
    private final SystemUnderTest system;
    private final Injector injector;
    private boolean hasServed;
    private boolean closed;

    /** Decides whether the cluster's directory is kept after the cluster stops. */
    private enum Retention {
        ALWAYS,
        UNLESS_EMPTY,
        NEVER
    }

    /**
     * The settings of a cluster of Minos' own nodes.
     *
     * @param data where data and logs are kept; null for a directory that is deleted with the cluster, unless the
     *     cluster may hold keys
     * @param nodeOptions for every node, without the dashes
     * @param needs what faults must be able to affect besides processes and links
     */
    public record Plan(int nodes, @Nullable Path data, Map<String, String> nodeOptions, Set<Need> needs) {}

    /** Creates a cluster without starting it. */
    public interface Maker {
        SystemUnderTest make(Path directory) throws IOException;
    }

    private LocalCluster(
            Maker maker, Path directory, Retention retention, StateFile file, FileChannel claim, Consumer<String> tell)
            throws IOException {
        this.file = file;
        this.claim = claim;
        this.tell = tell;
        this.retention = retention;
        this.directory = directory;
        long seed = new SecureRandom().nextLong();
        long origin = System.nanoTime();
        try {
            this.system = maker.make(directory);
        } catch (IOException | RuntimeException e) {
            if (retention != Retention.ALWAYS) {
                remove(directory);
            }
            throw e;
        }
        parts.add(system);
        FaultLog log = FaultLog.create(directory.resolve("faults.jsonl"), () -> System.nanoTime() - origin);
        parts.add(log);
        this.injector = new Injector(system.cluster(), log, seed);
        parts.add(injector);
    }

    /**
     * Starts a cluster and lets other terminals find it. When this returns a leader serves, {@code n1} if possible.
     *
     * @param tell receives the progress messages
     */
    public static LocalCluster start(Plan plan, StateFile file, Consumer<String> tell)
            throws IOException, InterruptedException {
        Maker maker = directory -> new MinosSystem(
                plan.nodes(), directory, plan.nodeOptions(), new SecureRandom().nextLong(), Rig.of(plan.needs()));
        return start(maker, plan.data(), Retention.UNLESS_EMPTY, file, tell);
    }

    /**
     * Starts the containers of a Compose project as the user's cluster, and lets other terminals find it.
     *
     * @param data where logs are kept; null for a directory that is deleted with the cluster
     */
    public static LocalCluster start(Maker maker, @Nullable Path data, StateFile file, Consumer<String> tell)
            throws IOException, InterruptedException {
        return start(maker, data, Retention.NEVER, file, tell);
    }

    private static LocalCluster start(
            Maker maker, @Nullable Path data, Retention withoutData, StateFile file, Consumer<String> tell)
            throws IOException, InterruptedException {
        FileChannel claim = file.claim();
        LocalCluster cluster;
        try {
            file.left().ifPresent(LocalCluster::tidy);
            Path directory = data != null
                    ? Files.createDirectories(data).toRealPath()
                    : withoutData == Retention.NEVER ? Files.createTempDirectory(TEMPORARY) : file.newData();
            cluster = new LocalCluster(
                    maker, directory, data != null ? Retention.ALWAYS : withoutData, file, claim, tell);
        } catch (IOException | RuntimeException e) {
            claim.close();
            throw e;
        }
        try {
            cluster.begin();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Removes the temporary directory of a cluster that was killed with SIGKILL, and so could not remove it itself. */
    private static void tidy(StateFile.State left) {
        Path name = left.directory().getFileName();
        if (left.lifetime() == StateFile.Lifetime.TEMPORARY
                && name != null
                && name.toString().startsWith(TEMPORARY)) {
            remove(left.directory());
        }
    }

    private void begin() throws IOException, InterruptedException {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        system.start(START_PATIENCE);
        if (system instanceof MinosSystem minos) {
            // The nodes must outlive Ctrl-C, because close() asks them whether they hold keys.
            minos.outlastShutdownHooks();
            letFirstLead();
        }
        ControlServer control = ControlServer.start(this, secret);
        parts.add(control);
        Map<String, String> http = new LinkedHashMap<>();
        system.nodes().forEach(node -> http.put(node, address(node)));
        hasServed = true;
        file.write(new StateFile.State(
                ProcessHandle.current().pid(),
                StateFile.State.startOf(ProcessHandle.current().pid()),
                control.address(),
                secret,
                http,
                directory,
                retention == Retention.NEVER ? StateFile.Lifetime.TEMPORARY : StateFile.Lifetime.KEPT));
        LeaderWatch watch = new LeaderWatch(system, tell);
        parts.add(watch);
        watch.start();
    }

    /**
     * Tries to make the first node the leader, because instructions that name the leader are easier to follow. A
     * failure does no harm.
     */
    private void letFirstLead() throws InterruptedException {
        String first = system.nodes().get(0);
        String leader = system.cluster().leader();
        if (leader == null || leader.equals(first)) {
            return;
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(address(leader) + "/transfer"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"to\":\"" + first + "\"}"))
                .timeout(TRANSFER_PATIENCE)
                .build();
        try {
            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
        } catch (IOException stays) {
            return;
        }
        boolean leads =
                Waiting.until(() -> first.equals(system.cluster().leader()) && system.isReady(), TRANSFER_PATIENCE);
        if (!leads && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Returns when a shutdown has been requested. */
    public void awaitDown() throws InterruptedException {
        down.await();
    }

    void askForEnd() {
        down.countDown();
    }

    public List<String> nodes() {
        return system.nodes();
    }

    /** Returns the address at which clients reach a node. */
    public String address(String node) {
        if (system instanceof ComposeSystem containers) {
            InetSocketAddress address = containers.address(node);
            return (system instanceof ComposedMinos ? "http://" : "") + address.getHostString() + ":"
                    + address.getPort();
        }
        return ((MinosSystem) system).address(node);
    }

    public Path directory() {
        return directory;
    }

    NodeStatus status(String node) throws IOException {
        return system.status(node);
    }

    /** Returns what a leader reports about each member, by node. Only Minos' own nodes report anything. */
    Map<String, JsonNode> members(String leader) {
        try {
            if (system instanceof ComposedMinos composed) {
                return composed.members(leader);
            }
            return system instanceof MinosSystem minos ? minos.members(leader) : Map.of();
        } catch (IOException hasJustFailed) {
            return Map.of();
        }
    }

    String process(String node) {
        return system.cluster().process(node).describe();
    }

    /** Injects a fault, which stays active until it is healed. The returned injection has the outcome. */
    Injection inject(Fault fault) {
        Injection injection = injector.inject(fault);
        if (injection.isInstalled()) {
            inForce.put(injection.id(), injection);
            tell.accept(injection.fault() + "  (fault " + injection.id() + ")");
        }
        return injection;
    }

    List<Injection> inForce() {
        synchronized (inForce) {
            return List.copyOf(inForce.values());
        }
    }

    /** Heals one fault, or all of them if {@code id} is null, the newest first. Returns the faults that it healed. */
    List<Injection> heal(@Nullable Integer id) {
        List<Injection> healed = new ArrayList<>(inForce());
        Collections.reverse(healed);
        healed.removeIf(injection -> id != null && injection.id() != id);
        for (Injection injection : healed) {
            injection.close();
            inForce.remove(injection.id());
            tell.accept("healed: " + injection.fault());
        }
        if (id == null) {
            // Retry the faults that could be neither injected nor undone.
            injector.healAll();
        }
        return healed;
    }

    /** Stops all nodes and deletes everything that is not meant to be kept. It is safe to call at any time. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        down.countDown();
        boolean isKept = retention == Retention.ALWAYS || (retention == Retention.UNLESS_EMPTY && mayHaveKeys());
        IOException failed = new IOException("the cluster did not stop cleanly");
        // Skip the injector, because nodes that are about to stop need no healing.
        parts.removeIf(part -> part == injector);
        List<AutoCloseable> newestFirst = new ArrayList<>(parts);
        Collections.reverse(newestFirst);
        for (AutoCloseable part : newestFirst) {
            try {
                part.close();
            } catch (Exception e) {
                failed.addSuppressed(e);
            }
        }
        if (!isKept) {
            remove(directory);
        }
        file.delete();
        claim.close();
        if (hasServed) {
            file.describeData(directory, system.nodes().size()).forEach(tell);
        }
        if (failed.getSuppressed().length > 0) {
            throw failed;
        }
    }

    /**
     * Returns whether the store may hold keys. Only a consistent read proves that it has none, so a cluster without a
     * quorum may have some.
     */
    private boolean mayHaveKeys() {
        for (String node : hasServed ? system.nodes() : List.<String>of()) {
            try (SystemClient client = system.client(node, KEYS_PATIENCE)) {
                Reply.Page page = client.execute(new Request.Page("", null, 1, "consistent"))
                        .page();
                if (page != null) {
                    return !page.items().isEmpty();
                }
            }
        }
        return hasServed;
    }

    private static void remove(Path directory) {
        try {
            Trees.remove(directory);
        } catch (IOException stays) {
            // The directory is among the temporary files, which the operating system also cleans up.
        }
    }
}
