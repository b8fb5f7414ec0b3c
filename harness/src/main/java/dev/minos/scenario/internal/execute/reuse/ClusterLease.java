package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.internal.life.Supervisor;
import dev.minos.history.Outcome;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One scenario's view of a {@link SharedCluster}: its own keys and its own logs. Closing it leaves the nodes running. */
public final class ClusterLease extends ForwardingSystem {
    private static final String ALL_CHANGES = "0";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final SystemUnderTest whole;
    private final SharedCluster cluster;
    private final Map<String, LogSplitter> logs;
    private final Map<String, Long> logStarts = new HashMap<>();
    private final Scenario scenario;
    private final List<Scenario> earlier;
    private final KeySpace keys;
    private final List<UnexplainedResponses> unexplainedBefore;
    /** The keys that earlier episodes left; null if the cluster's scenarios do not reread each other's keys. */
    private final @Nullable SettledKeys settled;

    private final ChangedKeys changed = new ChangedKeys();
    /** Where this scenario's changes begin. The cluster may have compacted those of earlier scenarios. */
    private volatile String firstCursor = ALL_CHANGES;

    private final List<ClusterLease> companions = new ArrayList<>();
    private boolean isAlone = true;
    private boolean hasStarted;
    private boolean hasFinished;

    ClusterLease(
            SystemUnderTest system,
            SharedCluster cluster,
            Scenario scenario,
            int keySpace,
            @Nullable SettledKeys settled) {
        super(system);
        this.whole = system;
        this.cluster = cluster;
        this.logs = cluster.logs();
        logs.forEach((node, log) -> logStarts.put(node, log.assigned()));
        this.scenario = scenario;
        this.earlier = cluster.scenarios();
        this.keys = new KeySpace(keySpace, ReusePolicy.hasNumericKeys(scenario));
        this.unexplainedBefore = system.unexplained();
        this.settled = settled;
    }

    /** Returns the lease behind a system. The result is empty if the system is a cluster of the scenario's own. */
    public static Optional<ClusterLease> of(SystemUnderTest system) {
        return find(system, ClusterLease.class);
    }

    /** Returns the scenarios that ran on the cluster before, in order. */
    public List<Scenario> earlier() {
        return earlier;
    }

    /** Adds the lease of a companion. It must be called before the start. */
    void add(ClusterLease companion) {
        companions.add(companion);
        isAlone = false;
        companion.isAlone = false;
    }

    /** Returns the leases of the scenario's {@linkplain Companion companions}, in order. They start with this one. */
    public List<ClusterLease> companions() {
        return List.copyOf(companions);
    }

    public Supervisor supervisor() {
        return cluster.supervisor();
    }

    /** Returns the file that the node writes. */
    public Path log(String node) {
        return Objects.requireNonNull(logs.get(node)).source();
    }

    /** Returns where this scenario's part begins in the file that the node writes. */
    public long logStart(String node) {
        return logStarts.getOrDefault(node, 0L);
    }

    @Override
    public void start(Duration patience) throws IOException, InterruptedException {
        if (earlier.isEmpty()) {
            super.start(patience);
        } else if (ReusePolicy.watches(scenario)
                || companions.stream().anyMatch(one -> ReusePolicy.watches(one.scenario))) {
            firstCursor = currentCursor(whole)
                    .orElseThrow(() -> new IOException("No node of the reused cluster reports its latest change."));
            companions.forEach(companion -> companion.firstCursor = firstCursor);
        }
        hasStarted = true;
    }

    /**
     * Returns the cursor after the cluster's latest change, which a range scan reports. The result is empty if none
     * does.
     */
    public static Optional<String> currentCursor(SystemUnderTest system) {
        Request scan = new Request.Page("-", null, 1, system.readModes().get(0).name());
        for (String node : system.members()) {
            try (SystemClient client = system.client(node, TIMEOUT)) {
                Reply reply = client.execute(scan);
                if (reply.outcome() == Outcome.OK && reply.version() >= 0) {
                    return Optional.of(String.valueOf(reply.version()));
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        SystemClient client = keys.of(super.client(node, timeout));
        return settled == null
                ? client
                : changed.following(client, scenario.workload().kind().valueSize());
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        String from = cursor.equals(ALL_CHANGES) ? firstCursor : cursor;
        return keys.of(super.watch(node, keys.stored(prefix), from, patience));
    }

    /**
     * Returns 0 beside other workloads, whose changes may displace any of this one's, and otherwise the store's own
     * figure.
     */
    @Override
    public long watchHistory() {
        return isAlone ? super.watchHistory() : 0;
    }

    /** Returns only the unexplained responses since the lease began. */
    @Override
    public List<UnexplainedResponses> unexplained() {
        return super.unexplained().stream()
                .map(all -> new UnexplainedResponses(
                        all.request(), all.status(), all.count() - countBefore(all), all.example()))
                .filter(own -> own.count() > 0)
                .sorted(Comparator.comparingLong(own -> -own.count()))
                .toList();
    }

    private long countBefore(UnexplainedResponses kind) {
        return unexplainedBefore.stream()
                .filter(one -> one.request().equals(kind.request()) && one.status() == kind.status())
                .mapToLong(UnexplainedResponses::count)
                .sum();
    }

    @Override
    public void fetchLogs() throws IOException {
        super.fetchLogs();
        for (LogSplitter log : logs.values()) {
            log.flush();
        }
    }

    /**
     * Rereads keys of earlier scenarios, and notes some of this one for later ones. To be called when the clients have
     * stopped and the final checks have passed; a cluster whose lease ends without it is not used again.
     */
    public Rereads finish(ClientContext run) throws InterruptedException {
        Rereads found = settled == null ? Rereads.NONE : settled.check(whole, run, scenario, keys, changed);
        hasFinished = found.equals(Rereads.NONE);
        return found;
    }

    boolean hasStarted() {
        return hasStarted;
    }

    boolean hasFinished() {
        return hasFinished && companions.stream().allMatch(ClusterLease::hasFinished);
    }

    @Override
    public void close() {}
}
