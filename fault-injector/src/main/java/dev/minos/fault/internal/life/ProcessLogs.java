package dev.minos.fault.internal.life;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the {@link ProcessLog} of each node of the faults and of the node's service. Safe for use by many threads. */
public final class ProcessLogs {
    /** The cluster counts as taking writes for so long after it has acknowledged one. */
    private static final Duration WRITING = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Map<String, ProcessLog> logs = new ConcurrentHashMap<>();
    private final Map<Effect, ActiveFault> faults = new ConcurrentHashMap<>();
    private final Map<Effect, List<ProcessLog.Exposure>> exposures = new ConcurrentHashMap<>();
    private final Map<String, Integer> taken = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private volatile long wroteNanos = System.nanoTime() - WRITING.toNanos();
    private volatile int quorum = 1;
    private volatile Set<String> loggedVerbs = Set.of();

    ProcessLogs(Cluster cluster) {
        this.cluster = cluster;
    }

    void start(int storeQuorum, Set<String> verbs, Function<String, ProcessLog> logOf) {
        quorum = storeQuorum;
        loggedVerbs = verbs;
        cluster.nodes().forEach(node -> logs.put(node, logOf.apply(node)));
    }

    /** To be called once the supervisor has started. */
    public void recognize(ProcessLog.Refusals refusals) {
        logs.values().forEach(log -> log.recognize(refusals));
    }

    void refresh() {
        logs.values().forEach(ProcessLog::refresh);
    }

    public List<ProcessEvent> events(String node) {
        return Optional.ofNullable(logs.get(node)).map(ProcessLog::events).orElse(List.of());
    }

    /** The node's events since the previous call, so that one run reports each. */
    public List<ProcessEvent> takeEvents(String node) {
        List<ProcessEvent> all = events(node);
        return all.subList(Objects.requireNonNullElse(taken.put(node, all.size()), 0), all.size());
    }

    /** Notes a request that the node has served. */
    public void served(String node, long requestedNanos) {
        saw(node, Kind.CAME_UP, requestedNanos);
    }

    public void wrote(String node, long requestedNanos) {
        wroteNanos = System.nanoTime();
        saw(node, Kind.WROTE, requestedNanos);
    }

    /** Notes a status in which the node was ready. A store may report that while it still looks for its peers. */
    public void wasReady(String node, long requestedNanos) {
        if (!isCutOff(node)) {
            served(node, requestedNanos);
        }
        if (requestedNanos - wroteNanos < WRITING.toNanos()) {
            saw(node, Kind.FOLLOWED, requestedNanos);
        }
    }

    private void saw(String node, Kind sign, long requestedNanos) {
        ProcessLog log = logs.get(node);
        if (log != null) {
            log.saw(sign, requestedNanos);
        }
    }

    boolean isCutOff(String node) {
        ProcessLog log = logs.get(node);
        return log != null && log.isCutOff();
    }

    /** Whether the node is known to have no process. This never blocks. */
    public boolean isDown(String node) {
        ProcessLog log = logs.get(node);
        return log != null && log.isDown();
    }

    Duration sinceStart(String node) {
        return Objects.requireNonNull(logs.get(node)).sinceStart();
    }

    boolean isHeld(String node) {
        return faults.values().stream().anyMatch(fault -> fault.holdsDown(node));
    }

    Map<Effect, ActiveFault> faults() {
        return Collections.unmodifiableMap(faults);
    }

    void injecting(Fault fault, Effect effect) {
        ActiveFault active = new ActiveFault(numbers.incrementAndGet(), fault, effect);
        faults.put(effect, active);
        tell(active, node -> active.nodes().contains(node) ? Kind.FAULT_HERE : Kind.FAULT_ELSEWHERE);
        if (active.kind().impact() == Impact.MAY_END) {
            // The effect cannot see the errors of a user's own kind of process, so the node and the time decide.
            exposures.put(
                    effect,
                    active.nodes().stream()
                            .map(logs::get)
                            .filter(log -> log != null && !log.hasProcesses())
                            .map(log -> log.expose(fault.line(), ProcessLog.ErrorCount.UNSEEN))
                            .toList());
        }
    }

    private void tell(ActiveFault changed, Function<String, Kind> event) {
        logs.forEach((node, log) -> {
            log.cutOffBy(() -> cutOffBy(node));
            if (changed.isAmong(loggedVerbs)) {
                log.add(event.apply(node), changed.number(), changed.fault().line());
            }
        });
    }

    /** One of the faults that keep the node from a quorum or from a service; null if it reaches both. */
    private @Nullable String cutOffBy(String node) {
        Function<String, Stream<String>> obstacle = other -> faults.values().stream()
                .filter(one -> one.separates(node, other))
                .limit(1)
                .map(one -> one.fault().line());
        List<String> ofPeers = logs.keySet().stream().flatMap(obstacle).toList();
        return logs.size() - ofPeers.size() < quorum
                ? ofPeers.get(0)
                : cluster.services().stream().flatMap(obstacle).findFirst().orElse(null);
    }

    void healed(Effect effect, ActiveFault active) {
        Stream.ofNullable(exposures.remove(effect)).flatMap(List::stream).forEach(ProcessLog.Exposure::close);
        faults.remove(effect);
        tell(active, node -> Kind.HEALED);
    }
}
