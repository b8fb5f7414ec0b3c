package dev.minos.drivers.maelstrom;

import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.history.History;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ActivitySource;
import dev.minos.system.internal.spi.FigureSource;
import dev.minos.system.internal.spi.MaelstromTasks;
import dev.minos.system.internal.spi.MessageSource;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster of Maelstrom node programs, all of whose messages pass through this process. No node reports a leader. */
final class MaelstromSystem
        implements SystemUnderTest, Cluster, FailureSource, MessageSource, FigureSource, ActivitySource {
    private static final Duration INIT_PATIENCE = Duration.ofSeconds(10);
    /** Nodes that use less processor time than {@link #BUSY} in this time are waiting, not starting. */
    private static final Duration GLANCE = Duration.ofSeconds(2);

    private static final Duration BUSY = Duration.ofMillis(30);
    private static final Duration FLUSH_PATIENCE = Duration.ofSeconds(1);

    private final NodeProgram program;
    private final Path directory;
    private final ReadMode mode;
    private final ProcessGuard guard;
    private final MessageNetwork network;
    private final Router router;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final UnexplainedTally unexplained = new UnexplainedTally();
    private final Journal journal;
    private final StderrWatch stderr;

    /** Only the first: all nodes run the same program, and one failure often causes the next. */
    private final AtomicReference<Node.@Nullable Failure> failure = new AtomicReference<>();

    MaelstromSystem(NodeProgram program, int size, RunDirectory run, ReadMode mode, long seed) throws IOException {
        this.program = program;
        this.directory = run.nodes();
        this.mode = mode;
        this.guard = ProcessGuard.start();
        SplittableRandom random = new SplittableRandom(seed);
        this.network = new MessageNetwork(program.latency(), random.split());
        this.journal = new Journal(program.trace(), Journal.MAX_FILE_BYTES);
        this.router = new Router(NodeProgram.names(size), network, random.split(), journal);
        Map<String, Path> logs = new LinkedHashMap<>();
        for (String name : router.nodes()) {
            Path log = directory.resolve(name).resolve("node.log");
            logs.put(name, log);
            NodeProcess.Spec spec = new NodeProcess.Spec(
                    name, program.command(), Map.of(), run.path().resolve("work"), log);
            nodes.put(name, new Node(spec, guard, router, journal, found -> failure.compareAndSet(null, found)));
        }
        this.stderr = new StderrWatch(logs, program.trace());
    }

    @Override
    public void start(Duration patience) throws IOException {
        for (Node node : nodes.values()) {
            node.process().lives().neverGivesUp();
            try {
                node.process().start();
            } catch (IOException e) {
                throw new DescriptionMismatchException(whyNotStarted(e));
            }
        }
        long start = System.nanoTime();
        boolean isStarting = !Waiting.until(this::isReady, INIT_PATIENCE.minus(GLANCE));
        long limitNanos = Math.max(patience.toNanos(), INIT_PATIENCE.toNanos() * nodes.size());
        while (isStarting && System.nanoTime() - start < limitNanos) {
            isStarting = isStillStarting();
        }
        Duration waited = Duration.ofNanos(System.nanoTime() - start);
        Node.Failure first = failure.get();
        if (first != null) {
            throw new DescriptionMismatchException(first.text());
        }
        for (Node node : nodes.values()) {
            if (!node.isInitialized()) {
                throw new DescriptionMismatchException(whySilent(node, waited).text());
            }
        }
    }

    /**
     * Many nodes on few cores start slowly. So the wait for {@code init} goes on while those that have not responded use
     * the processor, unless one has had it for the whole {@link #INIT_PATIENCE}.
     */
    private boolean isStillStarting() {
        List<Node> late =
                nodes.values().stream().filter(node -> !node.isInitialized()).toList();
        List<Duration> before = late.stream().map(Node::cpuTime).toList();
        if (Waiting.until(this::isReady, GLANCE)) {
            return false;
        }
        Duration used = Duration.ZERO;
        for (int i = 0; i < late.size(); i++) {
            Duration now = late.get(i).cpuTime();
            if (now.compareTo(INIT_PATIENCE) > 0 && !late.get(i).isInitialized()) {
                return false;
            }
            // It falls when a child process ends.
            used = used.plus(now.minus(before.get(i)).abs());
        }
        return used.compareTo(BUSY) >= 0;
    }

    /** The kernel reports a missing interpreter as if the script itself were missing. */
    private String whyNotStarted(IOException e) {
        String reason = String.valueOf(e.getMessage());
        return reason.contains("error=2,") && Files.exists(program.bin())
                ? program.bin() + " cannot be started: its interpreter was not found. Check its '#!' line, which must"
                        + " not end with a carriage return."
                : program.bin() + " cannot be started: " + reason;
    }

    private static Node.Failure whySilent(Node node, Duration waited) {
        node.closeInput();
        return node.failure(
                Waiting.until(node::isInitialized, FLUSH_PATIENCE)
                        ? "responded to init only when its stdin was closed. It must end each message with a newline"
                                + " and flush stdout. If it does, the machine was too busy to start it in time"
                        : "did not respond to init within " + waited.toSeconds() + " s. It must write one line such as"
                                + " {\"src\": \"n0\", \"dest\": \"c1\", \"body\": {\"type\": \"init_ok\","
                                + " \"in_reply_to\": 1}} to stdout, and flush it");
    }

    /** After a failure there is nothing to wait for. */
    @Override
    public boolean isReady() {
        return failure.get() != null || nodes.values().stream().allMatch(Node::isUp);
    }

    @Override
    public List<Clause> failures() {
        return Stream.ofNullable(failure.get()).map(Node.Failure::reason).toList();
    }

    @Override
    public String busiest() {
        return router.busiest();
    }

    @Override
    public Recording record(Path directory, LongSupplier clock) throws IOException {
        return journal.record(directory, clock);
    }

    /** They are among the {@link #failures}. */
    @Override
    public List<NodeProcess.Exit> crashes() {
        return List.of();
    }

    /** A program may write anything to stderr. */
    @Override
    public LogRules logRules() {
        return new LogRules(List.of(), List.of());
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new MaelstromClient(
                router, node, timeout, unexplained, () -> obstacle(node), mistake -> fail(node, mistake));
    }

    @Override
    public void fail(String node, String mistake) {
        failure.compareAndSet(null, node(node).failure(mistake));
    }

    @Override
    public Map<String, Number> figures(History history) {
        // In Maelstrom, the commit of a kafka client is part of its poll.
        long operations = IntStream.range(0, history.size())
                .filter(op -> !history.f(op).equals("commit"))
                .count();
        Map<String, Number> figures = router.counts().figures(operations);
        AddedDelay delay = journal.delay();
        figures.put("added-delay-p50-ms", delay.medianMillis());
        figures.put("added-delay-p99-ms", delay.p99Millis());
        figures.put("added-delay-max-ms", delay.maxMillis());
        return figures;
    }

    @Override
    public @Nullable String latencyWarning() {
        return journal.delay().warning();
    }

    /** Why no request is sent to a node; null if one is. A restarted node gets none before it has responded to init. */
    private @Nullable String obstacle(String node) {
        return failure.get() != null ? MaelstromTasks.NODE_FAILED : isUp(node) ? null : "the node is down";
    }

    @Override
    public List<UnexplainedResponses> unexplained() {
        return unexplained.list();
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        if (!isUp(node) || process(node).isPaused()) {
            throw new IOException("not running");
        }
        return new NodeStatus(node, "unknown", null, 0, 0, 0, true);
    }

    @Override
    public String states() {
        return nodes().stream()
                .map(node -> node + (isUp(node) ? " ready" : " has not responded to init"))
                .collect(Collectors.joining(", "));
    }

    @Override
    public String name() {
        return String.valueOf(program.bin().getFileName());
    }

    @Override
    public String networkKind() {
        return "messages";
    }

    @Override
    public List<String> nodes() {
        return router.nodes();
    }

    @Override
    public List<ReadMode> readModes() {
        return List.of(mode);
    }

    @Override
    public Set<Capability> capabilities() {
        return NodeProgram.CAPABILITIES;
    }

    @Override
    public Cluster cluster() {
        return this;
    }

    @Override
    public @Nullable String leader() {
        return null;
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    @Override
    public NodeProcess process(String node) {
        return node(node).process();
    }

    @Override
    public boolean isUp(String node) {
        return node(node).isUp();
    }

    @Override
    public Network network() {
        return network;
    }

    /** It stays empty: which files of the working directory are whose is not known. */
    @Override
    public Path directory(String node) {
        return directory.resolve(node).resolve("data");
    }

    @Override
    public void close() throws IOException {
        try (guard;
                network;
                stderr) {
            for (Node node : nodes.values()) {
                node.process().kill();
            }
            Node.Failure first = failure.get();
            if (first != null) {
                Files.writeString(directory.resolve(NodeProgram.FAILURE_FILE), first.text() + "\n");
            }
        }
    }
}
