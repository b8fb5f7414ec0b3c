package dev.minos.scenario.internal.execute.reach;

import dev.minos.fault.FaultLog;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Condition.Kind;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Topology;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Lifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts each {@link Kind} of situation from a run's statuses, faults and responses. It is thread-safe. */
public final class Situations {

    /** The number of vacancies that are kept. Only an endless run has more. */
    private static final int MOST_VACANCIES = 10_000;

    private final List<String> nodes;
    private final LongSupplier clock;
    private final Predicate<Invocation> isWrite;
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final Leadership leadership = new Leadership();
    /** Infers failovers from the clients' responses; null if the nodes report their leader. */
    private final @Nullable Takeover takeover;
    /** The active faults, by their ids. */
    private final Map<Integer, FaultSpan> active = new HashMap<>();

    private Set<String> away = Set.of();

    private final CasRaces races = new CasRaces();
    /** The restart time of each node that has not served since its restart. */
    private final Map<String, Long> restarted = new HashMap<>();
    /** The healing time of each fault after which no write has been acknowledged yet. */
    private final List<Long> healed = new ArrayList<>();
    /**
     * The times without a leader, each with the nodes that its fault took away. One begins when a fault takes the
     * leader away, or any node if no leader is reported, and ends at the failover or the healing.
     */
    private final List<FaultSpan> vacancies = new ArrayList<>();

    private final Set<String> ready = new HashSet<>();
    private final Map<String, String> roles = new HashMap<>();
    private final boolean isSharded;
    private boolean hasOneWriter;
    private long missedFaults;
    private long writtenNanos;

    public Situations(SystemUnderTest system, LongSupplier clock, Predicate<Invocation> isWrite) {
        this.nodes = system.nodes();
        this.takeover = system.capabilities().contains(Capability.LEADER) ? null : new Takeover();
        this.isSharded = system.capabilities().contains(Capability.SHARDED);
        this.clock = clock;
        this.isWrite = isWrite;
    }

    /**
     * Adopts the baseline. If one node takes all writes, all keys stop and resume together, and a follower's refusal
     * says nothing about its key.
     */
    public synchronized void follow(Baseline healthy) {
        hasOneWriter = healthy.hasOneWriter() && !isSharded;
    }

    public synchronized void status(NodeStatus status) {
        leadership.answered(status, clock.getAsLong());
        if (status.ready()) {
            ready.add(status.node());
            // Count a failover of a shard while no node is away, because the clients cannot detect it.
            if ("follower".equals(roles.put(status.node(), status.role()))
                    && status.role().equals(Lifecycle.SHARD_LEADER)
                    && away().isEmpty()) {
                add(Kind.FAILOVER, 1);
            }
        }
    }

    public synchronized void snapshotReceived() {
        add(Kind.SNAPSHOT, 1);
    }

    public synchronized void fault(FaultLog.Entry entry) {
        FaultSpan fault = FaultSpan.of(entry);
        if (entry.phase() == FaultLog.Phase.INSTALLED) {
            Set<String> before = away;
            active.put(fault.id(), fault);
            noteAbsences();
            // A fault may take a node away by itself, or only together with those that are active.
            List<String> alone = fault.alone(nodes).away();
            List<String> taken = away.stream()
                    .filter(node -> alone.contains(node) || !before.contains(node))
                    .toList();
            if (fault.impact().stopsNodes()) {
                taken.forEach(leadership::stopped);
            }
            Leadership.Claim newest = leadership.newest();

            if (takeover == null ? newest != null && taken.contains(newest.node()) : !taken.isEmpty()) {
                vacancies.add(FaultSpan.of(fault.id(), Kind.FAILOVER.text(), fault.possible(), List.of(), taken));
                Optional.ofNullable(newest).ifPresent(leadership::lose);
                if (vacancies.size() > MOST_VACANCIES) {
                    vacancies.remove(0);
                }
            }
            return;
        }
        active.remove(entry.id());
        noteAbsences();
        close(vacancy -> vacancy.id() == entry.id());
        if (entry.phase() != FaultLog.Phase.HEALED) {
            missedFaults++;
            return;
        }
        healed.add(entry.nanos());
        if (fault.impact().restartsNodes()) {
            entry.nodes().forEach(ready::remove);
            entry.nodes().stream().filter(nodes::contains).forEach(node -> restarted.put(node, entry.nanos()));
        }
    }

    private void noteAbsences() {
        away = new TreeSet<>(Topology.of(nodes, active.values()).away());
        if (takeover != null) {
            takeover.away(away(), clock.getAsLong());
        }
    }

    /** Returns the nodes that are stopped, or cut off from most others. */
    synchronized Set<String> away() {
        return away;
    }

    /** Returns {@link Takeover#isSilent}, or false if no takeover is followed. */
    synchronized boolean isSilent() {
        return takeover != null && takeover.isSilent();
    }

    /** Returns {@link Takeover#isInDoubt}, or false if no takeover is followed. */
    synchronized boolean isInDoubt() {
        return takeover != null && takeover.isInDoubt();
    }

    /** Returns {@link Takeover#stoppedKey}, or null if no takeover is followed. */
    synchronized @Nullable String stoppedKey() {
        return takeover == null ? null : takeover.stoppedKey();
    }

    /** Counts an operation that a client of the node {@code home} has just completed. */
    public synchronized void completed(Invocation operation, String home, Reply reply, long tookNanos) {
        long now = clock.getAsLong();
        long invoked = now - tookNanos;
        boolean isOk = reply.outcome() == Outcome.OK;
        if (reply.decided()
                && operation.f().equals(Operation.CAS)
                && operation.argument() instanceof List<?> values
                && !values.isEmpty()) {
            add(Kind.CAS_RACE, races.add(Arrays.asList(operation.key(), values.get(0)), invoked, now, isOk));
        }
        String node = reply.node() != null && nodes.contains(reply.node()) ? reply.node() : home;
        if (isOk && restarted.getOrDefault(node, Interval.OPEN) <= invoked) {
            restarted.remove(node);
            add(Kind.RESTART, 1);
        }
        if (isOk && isWrite.test(operation)) {
            written(node, invoked);
        }
        String key = Objects.toString(hasOneWriter ? null : operation.key(), "the workload's data");
        if (takeover != null && isWrite.test(operation) && takeover.completed(key, home, reply, invoked, now)) {
            add(Kind.FAILOVER, 1);
            close(vacancy -> true);
        }
    }

    /** Returns how many writes have been acknowledged. */
    public synchronized long writes() {
        return count(Kind.WRITE);
    }

    private void written(String node, long invoked) {
        add(Kind.WRITE, 1);
        writtenNanos = Math.max(writtenNanos, invoked);
        add(Kind.RECOVERY, removed(healed, nanos -> nanos <= invoked));
        // A replica to which no request is routed can show no more than that it is ready in a working cluster.
        add(
                Kind.RESTART,
                removed(restarted.entrySet(), one -> one.getValue() <= invoked && ready.contains(one.getKey())));
        if (takeover == null && leadership.acknowledged(node, invoked)) {
            add(Kind.FAILOVER, 1);
            String leader = Objects.requireNonNull(leadership.serving()).node();
            close(vacancy -> !vacancy.nodes().contains(leader));
        }
    }

    private static <T> int removed(Collection<T> all, Predicate<T> filter) {
        int before = all.size();
        all.removeIf(filter);
        return before - all.size();
    }

    private void close(Predicate<FaultSpan> filter) {
        vacancies.replaceAll(
                one -> one.toNanos() == Interval.OPEN && filter.test(one) ? one.until(clock.getAsLong()) : one);
    }

    private void add(Kind kind, long number) {
        counts.merge(kind, number, Long::sum);
    }

    synchronized long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /** Returns whether the count of this kind can still rise without another fault. */
    synchronized boolean isPending(Kind kind) {
        return switch (kind) {
            case FAILOVER -> !Objects.equals(leadership.newest(), leadership.serving());
            case RESTART -> !restarted.isEmpty();
            case RECOVERY -> !healed.isEmpty();
            case SNAPSHOT, CAS_RACE, WRITE -> true;
        };
    }

    /** Returns the node that was the last to claim leadership; null if none has. */
    synchronized @Nullable String newestLeader() {
        Leadership.Claim newest = leadership.newest();
        return newest == null ? null : newest.node();
    }

    synchronized boolean hasWrittenWithin(Duration time) {
        return count(Kind.WRITE) > 0
                && Duration.ofNanos(clock.getAsLong() - writtenNanos).compareTo(time) < 0;
    }

    /** Returns whether an active fault has taken the leader away, and no other node has replaced it. */
    synchronized boolean isVacant() {
        return vacancies.stream().anyMatch(vacancy -> vacancy.toNanos() == Interval.OPEN);
    }

    synchronized List<FaultSpan> vacancies() {
        return List.copyOf(vacancies);
    }

    /** Returns how many faults were skipped, or could not be injected or healed. */
    synchronized long missedFaults() {
        return missedFaults;
    }
}
