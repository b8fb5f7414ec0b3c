package dev.minos.scenario.internal.execute.finals;

import dev.minos.fault.internal.support.Threads;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.client.Session;
import dev.minos.scenario.internal.execute.finals.KeyReads.Source;
import dev.minos.scenario.internal.judge.mode.Claims;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a workload's state after its clients have stopped, and decides loss, convergence and recovery.
 *
 * <p>The nodes first share the keys, so that even a slow store has each of them read once. Then every node is asked for
 * every key in every mode. A key that a node refuses, lacks a write of, or disagrees on is asked for again until the
 * nodes' time is up, because a replica may lag. What is still wrong in a round that began after that time is the result.
 * Every attempt is recorded, so a later response cannot undo what an earlier one proved.
 *
 * <p>{@link #run} belongs to one thread and is called once. It asks each node on threads of its own.
 */
public final class ReadBack {
    /** The time for each node's first reads in one mode. */
    public static final Duration READING = Duration.ofSeconds(30);
    /** The time for a write to reappear where reads are not meant to lag. */
    private static final Duration REAPPEARING = Duration.ofSeconds(10);

    /** An episode waits so long for a write that every linearizable read lacks, which is a violation either way. */
    private static final Duration REAPPEARING_IN_EPISODE = Duration.ofSeconds(3);

    private static final int MOST_READERS = 4;
    /** Slow clients can leave many keys, so an episode adds a reader for so many, up to twice the usual number. */
    private static final int KEYS_PER_FURTHER_READER = 50;

    /** Fewer keys do not repay a further connection. */
    private static final int KEYS_PER_READER = 16;

    private static final long SHORTEST_PAUSE_MILLIS = 25;
    private static final long LONGEST_PAUSE_MILLIS = 1000;

    /** Which nodes must return a key. */
    public enum Scope {
        /** All nodes must return the key, in the workload's modes and in those that show replicas. */
        EVERY_NODE,
        /** One node must return the key, in the strongest mode. The others are asked if it lacks a write. */
        ANY_NODE,
        /** All nodes must return the key, but only in the modes that show replicas, and outside the history. */
        REPLICAS
    }

    /**
     * @param undecided the keys whose writes were neither found nor proved lost
     * @param isWithheld whether the store is the reason for one of those, and not only a lack of time
     * @param unread the modes in which some node was not asked for some key
     * @param refusal a read that still fails; like {@code divergence}, null if there is none
     * @param violation of its mode's claim, by a read outside the history
     */
    public record Result(
            LostWrites lost,
            List<String> undecided,
            boolean isWithheld,
            List<String> unread,
            @Nullable String refusal,
            @Nullable String divergence,
            @Nullable String violation) {
        /** Returns what the nodes did not do in their time. */
        public List<Clause> late(Duration time) {
            String differ = "the replicas still differ " + time.toSeconds() + " s after the last write: ";
            return Stream.concat(
                            Stream.ofNullable(refusal).map(Results::notRecovered),
                            Stream.ofNullable(divergence).map(where -> Clause.Kind.DIVERGED.saying(differ + where)))
                    .toList();
        }
    }

    private final ClientContext context;
    private final WorkloadState state;
    private final Scope scope;
    private final ClientLog log;
    private final List<KeyReads> keys = new ArrayList<>();
    private final List<Source> sources = new ArrayList<>();
    /** The keys whose reads belong in the history, by mode. */
    private final Map<String, Set<String>> ownKeys = new HashMap<>();

    /** The number of sessions at each node. Outside a search it is at most that of the clients, which the store accepts. */
    private final int readers;

    private final List<Session> sessions = new ArrayList<>();
    private final Map<Source, Long> leftNanos = new ConcurrentHashMap<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private volatile long progressNanos;
    private boolean endsAtLoss;

    /** @param log of the history that the state was made from */
    public ReadBack(ClientContext context, WorkloadState state, Scope scope, ClientLog log) {
        this(context, state, List.of(), scope, log);
    }

    /** @param more keys that are read after those of the state */
    ReadBack(ClientContext context, WorkloadState state, List<String> more, Scope scope, ClientLog log) {
        this.context = context;
        this.state = state;
        this.scope = scope;
        this.log = log;
        Map<String, Set<String>> modesByKey = new LinkedHashMap<>();
        for (String mode : scope == Scope.REPLICAS
                ? Stream.ofNullable(context.workload().nodeLocalMode()).toList()
                : context.modesByStrength()) {
            List<String> own =
                    Stream.concat(state.keys(mode).stream(), more.stream()).toList();
            own.forEach(key -> modesByKey
                    .computeIfAbsent(key, none -> new LinkedHashSet<>())
                    .add(mode));
            if (scope != Scope.REPLICAS && context.workload().readModes().contains(mode)) {
                ownKeys.put(mode, Set.copyOf(own));
            }
        }
        List<String> replicas = context.replicaModes();
        Set<String> modes = new LinkedHashSet<>();
        modesByKey.forEach((key, own) -> {
            own.addAll(replicas);
            List<String> asked =
                    own.stream().limit(scope == Scope.ANY_NODE ? 1 : own.size()).toList();
            keys.add(new KeyReads(context, state, scope, key, asked));
            modes.addAll(asked);
        });
        List<String> nodes = context.system().members();
        int clients = context.workload().clients() / Math.max(1, nodes.size());
        int ofEpisode = context.policy().adaptsTraffic()
                ? Math.min(2 * MOST_READERS, keys.size() / KEYS_PER_FURTHER_READER)
                : 0;
        readers = Math.max(
                Math.max(1, ofEpisode), Math.min(MOST_READERS, Math.min(clients, keys.size() / KEYS_PER_READER)));
        for (String node : nodes) {
            for (int i = 0; i < readers; i++) {
                sessions.add(Session.closing(context, node, new SplittableRandom(0)));
            }
            modes.forEach(mode -> sources.add(new Source(mode, node)));
        }
    }

    /** Makes a loss that linearizable reads prove end the waits of the run, whose other checks are then not made. */
    ReadBack endingAtLoss() {
        endsAtLoss = true;
        return this;
    }

    /** @param reading how long each node is asked for new keys in each mode */
    public Result run(Duration reading) throws InterruptedException {
        try {
            share(reading);
            sources.forEach(source ->
                    leftNanos.put(source, scope == Scope.ANY_NODE && !hasTime(source) ? 0 : reading.toNanos()));
            round(keys);
            long readNanos = System.nanoTime();
            settle();
            context.state().awaitConvergence(null);
            context.waitedSince(readNanos);
            return result();
        } finally {
            sessions.forEach(Session::close);
        }
    }

    /** Reads each key once at some node, only for the check of the history. */
    public void sample(Duration reading) throws InterruptedException {
        try {
            share(reading);
        } finally {
            sessions.forEach(Session::close);
        }
    }

    private void share(Duration reading) throws InterruptedException {
        sources.forEach(source -> leftNanos.put(source, reading.toNanos()));
        Map<String, Queue<KeyReads>> byMode = keys.stream()
                .collect(Collectors.groupingBy(
                        KeyReads::strongestMode, Collectors.toCollection(ConcurrentLinkedQueue::new)));
        atEveryNode(source -> byMode.getOrDefault(source.mode(), new ArrayDeque<>()));
    }

    private void settle() throws InterruptedException {
        progressNanos = System.nanoTime();
        long latestStart = progressNanos + READING.toNanos();
        long pause = SHORTEST_PAUSE_MILLIS;
        long lossDue = progressNanos + REAPPEARING_IN_EPISODE.toNanos();
        for (List<KeyReads> open = open(keys); !open.isEmpty() && !context.isInterrupted(); open = open(open)) {
            KeyReads slowest = Collections.max(open, Comparator.comparing(this::patience));
            context.state().awaitConvergence(slowest.divergence());
            if (context.isOver(Math.min(progressNanos, latestStart), patience(slowest))) {
                round(open);
                return;
            }
            if (endsAtLoss && System.nanoTime() - lossDue >= 0 && open.stream().anyMatch(this::isLostForCertain)) {
                round(open);
                if (open.stream().anyMatch(this::isLostForCertain)) {
                    if (first(KeyReads::refusal) != null || first(KeyReads::divergence) != null) {
                        context.stopWaiting();
                    }
                    return;
                }
            }
            // Waiting on one key keeps these reads from swamping the history.
            Thread.sleep(pause);
            round(List.of(slowest));
            pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
            if (open(List.of(slowest)).isEmpty()) {
                round(open);
                pause = SHORTEST_PAUSE_MILLIS;
            }
        }
    }

    private boolean isLostForCertain(KeyReads key) {
        return key.loss() != null && context.guarantee(key.strongestMode()).impliesLinearizability();
    }

    /** Returns the keys that must be read again. In a run that has failed, only a loss is still worth waiting for. */
    private List<KeyReads> open(List<KeyReads> some) {
        boolean isDecided = context.isDecided();
        return some.stream()
                .filter(key -> isDecided ? key.mayBeLost() : sources.stream().anyMatch(source -> isDue(key, source)))
                .toList();
    }

    /**
     * Returns how long to keep asking for a key. A wait for service shares the cluster's deadline. A loss or a
     * divergence is proved only after the whole time.
     */
    private Duration patience(KeyReads key) {
        if (!key.seemsLost() && key.divergence() == null) {
            return context.timeLeft();
        }
        String mode = key.strongestMode();
        boolean isPrompt = scope == Scope.ANY_NODE
                || context.guarantee(mode).impliesLinearizability()
                || context.workload().role(mode) == ReadMode.Role.LEADER_LOCAL;
        return isPrompt && key.seemsLost() && key.refusal() == null && key.divergence() == null
                ? Collections.min(List.of(REAPPEARING, context.settleWithin()))
                : context.settleWithin();
    }

    private boolean isDue(KeyReads key, Source source) {
        return (hasTime(source) && key.awaits(source) && !key.hasFailed(source)) || key.needs(source);
    }

    private boolean hasTime(Source source) {
        return leftNanos.getOrDefault(source, 0L) > 0;
    }

    private void round(List<KeyReads> some) throws InterruptedException {
        some.forEach(KeyReads::beginRound);
        // A key that always fails must not hide those behind it.
        atEveryNode(source -> some.stream()
                .sorted(Comparator.comparing(key -> key.hasFailed(source)))
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new)));
    }

    /**
     * Reads keys at all nodes in parallel. Each reader of a source is a new process of the history, so it owes no other
     * a newer value.
     */
    private void atEveryNode(Function<Source, Queue<KeyReads>> work) throws InterruptedException {
        List<Callable<Object>> calls = new ArrayList<>();
        Map<Source, Queue<KeyReads>> queues = new ConcurrentHashMap<>();
        sessions.forEach(session -> {
            Map<Source, ClientLog> logs = new LinkedHashMap<>();
            sources.stream()
                    .filter(source -> source.node().equals(session.node()))
                    .forEach(source -> logs.put(source, log.newProcess()));
            calls.add(Executors.callable(() ->
                    logs.forEach((source, own) -> drain(queues.computeIfAbsent(source, work), source, session, own))));
        });
        ExecutorService threads = Executors.newCachedThreadPool(Threads.named("read-back"));
        try {
            for (Future<?> done : threads.invokeAll(calls)) {
                done.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Gives up at two failures in a row: one may be a dead connection, and each may take a whole timeout. */
    private void drain(Queue<KeyReads> queue, Source source, Session session, ClientLog own) {
        int failures = 0;
        long deadline = System.nanoTime() + READING.toNanos();
        for (KeyReads key = queue.poll(); key != null && !context.isInterrupted(); key = queue.poll()) {
            if (!isDue(key, source)) {
                continue;
            }
            long start = System.nanoTime();
            boolean hasResponded = ask(key, source, session, own);
            leftNanos.merge(source, (start - System.nanoTime()) / readers, Long::sum);
            failures = hasResponded ? 0 : failures + 1;
            if (!hasResponded) {
                queue.add(key);
            }
            // A slow node that is still wrong need not prove that for every key.
            if (failures == 2 || (start - deadline > 0 && !hasTime(source) && key.needs(source))) {
                session.close();
                return;
            }
        }
    }

    /** Returns whether the node has responded with the key's value, or with a refusal that a retry would not change. */
    private boolean ask(KeyReads key, Source source, Session session, ClientLog own) {
        WorkloadState.Read read = state.read(context, key.key, source.mode());
        boolean isInHistory = ownKeys.getOrDefault(source.mode(), Set.of()).contains(key.key);
        long invokedNanos = context.otherReads().now();
        Reply reply = isInHistory
                ? own.record(read.invocation(), source.node(), () -> read.send().apply(session), read.result())
                : context.otherReads().read(read, session);
        if (reply.outcome() != Outcome.OK) {
            boolean isByDesign = context.healthy().excuses(source.mode(), reply);
            key.failed(source, new KeyReads.Failure(reply, isByDesign));
            return reply.isUnsupported() || (isByDesign && (context.healthy().isSharded() || !key.awaits(source)));
        }
        Object value = read.value().apply(reply);
        List<Operation> lacks = state.lacks(key.key, value);
        if (key.responded(source, value, lacks)) {
            progressNanos = System.nanoTime();
        }
        if (!isInHistory && violations.isEmpty()) {
            List<?> unwritten = state.unwritten(read.invocation(), read.result().apply(reply));
            Stream.ofNullable(Claims.ofFinalRead(context.workload(), source.mode(), unwritten, lacks, invokedNanos))
                    .forEach(wrong -> violations.add("the final " + source.mode() + " read of " + key.key + " at "
                            + source.node() + " " + wrong));
        }
        return true;
    }

    private Result result() {
        boolean isCutShort = context.isInterrupted();
        List<LostWrites.Key> lost = keys.stream()
                .filter(key -> !isCutShort)
                .map(KeyReads::loss)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(
                                (LostWrites.Key key) -> -key.operations().size())
                        .thenComparing(LostWrites.Key::key))
                .toList();
        Set<String> proved = lost.stream().map(LostWrites.Key::key).collect(Collectors.toSet());
        List<KeyReads> undecided = keys.stream()
                .filter(key -> !key.wasRead() || (key.seemsLost() && !proved.contains(key.key)))
                .toList();
        return new Result(
                new LostWrites(lost),
                undecided.stream().map(key -> key.key).toList(),
                undecided.stream().anyMatch(key -> sources.stream().anyMatch(key::hasFailed)),
                sources.stream()
                        .filter(source -> keys.stream().anyMatch(key -> key.awaits(source)))
                        .map(Source::mode)
                        .distinct()
                        .toList(),
                first(KeyReads::refusal),
                first(KeyReads::divergence),
                violations.peek());
    }

    private @Nullable String first(Function<KeyReads, @Nullable String> finding) {
        return keys.stream().map(finding).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
