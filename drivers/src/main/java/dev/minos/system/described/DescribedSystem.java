package dev.minos.system.described;

import dev.minos.system.Capability;
import dev.minos.system.HttpExchange;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemFactory;
import dev.minos.system.UnexplainedResponses;
import dev.minos.system.described.internal.DescribedClient;
import dev.minos.system.described.internal.DescribedStatus;
import dev.minos.system.described.internal.DescribedTarget;
import dev.minos.system.described.internal.Redirect;
import dev.minos.system.described.internal.RequestTemplate;
import dev.minos.system.described.internal.Template;
import dev.minos.system.described.internal.UnexplainedTally;
import dev.minos.system.described.internal.launch.Launch;
import dev.minos.system.described.internal.launch.Placeholders;
import dev.minos.system.internal.preflight.DescriptionMismatchException;
import dev.minos.system.internal.preflight.Excerpt;
import dev.minos.system.internal.preflight.Preflight;
import dev.minos.system.internal.preflight.Probeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A cluster of somebody else's nodes, started as their file says. */
public final class DescribedSystem extends ProcessSystem implements Probeable {
    private static final Duration ANSWER_PATIENCE = Duration.ofSeconds(5);
    /** A node that has just started may be unable to join yet. */
    private static final Duration STEP_PATIENCE = Duration.ofSeconds(15);

    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    private final SystemDescription description;
    private final Launch launch;
    private final DescribedStatus statuses;
    private final UnexplainedTally unexplained = new UnexplainedTally();
    /** What the placeholders stand for at each node. */
    private final Map<String, Map<String, String>> valuesByNode = new HashMap<>();
    /** Of every start but the first. */
    private final Map<String, List<String>> laterCommands = new LinkedHashMap<>();

    /** @param directory gets a directory a node, with its log and its data */
    public DescribedSystem(
            SystemDescription description,
            int number,
            Path directory,
            Map<String, String> nodeOptions,
            long seed,
            Rig rig)
            throws IOException {
        this(
                description,
                IntStream.rangeClosed(1, number).mapToObj(i -> "n" + i).toList(),
                directory,
                nodeOptions,
                seed,
                rig);
    }

    private DescribedSystem(
            SystemDescription description,
            List<String> nodes,
            Path directory,
            Map<String, String> nodeOptions,
            long seed,
            Rig rig)
            throws IOException {
        super(nodes, description.ports(), directory, seed, rig);
        this.description = description;
        this.launch = Objects.requireNonNull(description.launch(), "an external cluster has no nodes to start");
        this.statuses = new DescribedStatus(description.api());
        String upgrade = nodeOptions.get(SystemFactory.UPGRADE_OPTION);
        Placeholders placeholders = new Placeholders(launch, wiring(), nodes);
        for (String node : nodes) {
            Files.createDirectories(directory(node));
            Map<String, String> values = placeholders.values(node, directory(node));
            valuesByNode.put(node, values);
            Map<String, String> environment = new HashMap<>();
            launch.environment().forEach((name, value) -> environment.put(name, value.fill(values)));
            List<Template> words = isFirst(node) ? launch.first() : launch.others();
            prepare(node, command(words, values, nodeOptions), environment);
            List<String> later = command(launch.again() == null ? words : launch.again(), values, nodeOptions);
            if (upgrade != null) {
                later.set(0, upgrade);
            }
            laterCommands.put(node, later);
        }
    }

    private List<String> command(List<Template> more, Map<String, String> values, Map<String, String> nodeOptions) {
        List<String> words = new ArrayList<>(Template.fill(launch.command(), values));
        words.addAll(Template.fill(more, values));
        nodeOptions.forEach((name, value) -> {
            if (name.equals(SystemFactory.UPGRADE_OPTION)) {
                return;
            }
            Map<String, String> withValue = new HashMap<>(values);
            withValue.put("value", value);
            words.addAll(Template.fill(launch.options().getOrDefault(name, List.of()), withValue));
        });
        return words;
    }

    private boolean isFirst(String node) {
        return node.equals(nodes().get(0));
    }

    private Map<String, String> values(String node) {
        return Objects.requireNonNull(valuesByNode.get(node), node);
    }

    @Override
    protected void startNodes(long deadlineNanos) throws IOException, InterruptedException {
        if (!launch.isStepwise()) {
            super.startNodes(deadlineNanos);
            return;
        }
        String first = nodes().get(0);
        process(first).start();
        await(() -> isUp(first), deadlineNanos);
        for (String node : nodes().subList(1, nodes().size())) {
            process(node).start();
            Launch.Step join = launch.join();
            if (join != null) {
                insist(join, first, values(node), "Node " + node + " could not join");
            }
        }
    }

    @Override
    protected void whileNotReady() throws IOException {
        // The check for readiness stops at the first node that is not ready, so it may never ask the leader its name.
        List<String> started = started();
        started.forEach(this::isUp);
        statuses.requireFit(started);
    }

    @Override
    protected String whyNotReady() {
        return statuses.explain(started());
    }

    private List<String> started() {
        return nodes().stream().filter(node -> process(node).isAlive()).toList();
    }

    @Override
    protected void whenReady() throws IOException {
        laterCommands.forEach(this::command);
        Launch.Step setup = launch.setup();
        if (setup != null) {
            String first = nodes().get(0);
            insist(setup, first, values(first), "The cluster could not be set up");
        }
    }

    /** Asks until it is done, whoever the node sends it to. */
    private void insist(Launch.Step step, String node, Map<String, String> values, String otherwise)
            throws IOException {
        RequestTemplate ask = step.request();
        long deadline = System.nanoTime() + STEP_PATIENCE.toNanos();
        Redirect home =
                new Redirect(wiring().address(node, step.port()), ask.path().fill(values));
        Redirect next = home;
        String last;
        do {
            try (HttpExchange exchange = new HttpExchange(next.target(), ANSWER_PATIENCE)) {
                HttpExchange.Answer answer = exchange.send(ask.request(next.path(), values));
                Redirect redirect = Redirect.of(answer, next.target());
                if (redirect == null && ask.isDone(answer, values)) {
                    return;
                }
                next = redirect == null ? home : redirect;
                last = "responded "
                        + Excerpt.ofResponse(answer.status(), answer.body().strip());
            } catch (IOException e) {
                next = home;
                last = "did not respond: " + HttpExchange.reason(e);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (System.nanoTime() < deadline
                && crashes().isEmpty()
                && !Thread.currentThread().isInterrupted());
        throw new IOException(otherwise + ": " + node + " " + last + ". The request (" + ask.location() + ") was "
                + ask.shown(description.api().url(home.target(), home.path()), values));
    }

    @Override
    protected boolean tellsLeader() {
        return statuses.tellsLeader();
    }

    @Override
    public LogRules logRules() {
        return description.log();
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public List<ReadMode> readModes() {
        return description.readModes();
    }

    @Override
    public Set<Capability> capabilities() {
        return description.capabilities();
    }

    @Override
    public boolean showsReplicas() {
        return ReadMode.withRole(readModes(), ReadMode.Role.NODE_LOCAL).isPresent();
    }

    @Override
    public boolean preflight(Preflight.Listener listener, BooleanSupplier stopped) throws DescriptionMismatchException {
        return new DescribedTarget(description.api().requests(), this, this::describedClient, stopped)
                .preflight(listener, Preflight.Time.REAL);
    }

    @Override
    public List<UnexplainedResponses> unexplained() {
        return unexplained.list();
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return describedClient(node, timeout).countingIn(unexplained);
    }

    private DescribedClient describedClient(String node, Duration timeout) {
        Map<String, InetSocketAddress> addresses = new HashMap<>();
        nodes().forEach(each -> addresses.put(each, wiring().httpOf(each)));
        return new DescribedClient(description.api(), "", addresses, node, timeout);
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return statuses.ask(
                node, wiring().address(node, description.api().status().port()), values(node));
    }
}
