package dev.minos.fault;

import dev.minos.fault.internal.effect.JointEvidence;
import dev.minos.fault.internal.effect.KilledNodes;
import dev.minos.fault.internal.effect.SupersededException;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into a cluster and logs each step with evidence. Safe for use by many threads; faults may overlap.
 *
 * <p>Failures are not thrown. A fault that does not apply is skipped. A fault that could not be injected, or whose
 * effect the evidence does not show, has failed and is undone. Both outcomes are in the log and in the
 * {@link Injection}. Only a log that cannot be written causes an exception.
 */
public final class Injector implements AutoCloseable {
    private static final Evidence NOTHING = new Evidence(false, new TreeMap<>());
    /**
     * How long to look for a leader. A single poll may fall between two leaders, or miss the response of a busy one.
     */
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final FaultLog log;
    private final Supervisor supervisor;
    private final Random random;
    private final AtomicInteger ids = new AtomicInteger();
    private final List<Injection> open = new CopyOnWriteArrayList<>();
    /** The effects that are being installed, each with the time at which that began. */
    private final Map<Effect, Long> underWay = new ConcurrentHashMap<>();

    private volatile Events events = new Events() {};

    /** The seed determines the random choices, such as the node for "one" and the halves of a partition. */
    public Injector(Cluster cluster, FaultLog log, long seed) {
        this(cluster, log, seed, new Supervisor(cluster));
    }

    /** Creates an injector for a cluster that already has a supervisor. Not API. */
    public Injector(Cluster cluster, FaultLog log, long seed, Supervisor supervisor) {
        this.supervisor = supervisor;
        this.cluster = cluster;
        this.log = log;
        this.random = new Random(seed);
    }

    /** Sets the source of aliases, triggers and counts of writes. */
    public void observe(Events source) {
        events = source;
    }

    public void awaitRestarts() {
        supervisor.catchUp();
    }

    public List<String> nodes() {
        return cluster.nodes();
    }

    public boolean areAllNodesDown() {
        return supervisor.areAllNodesDown();
    }

    public Events events() {
        return events;
    }

    /** Returns the time on the log's clock. */
    public long nanos() {
        return log.nanos();
    }

    /** Resolves the intent against the cluster's current state, installs it and verifies that it took effect. */
    public Injection inject(Fault intent) {
        long seed;
        synchronized (random) {
            seed = random.nextLong();
        }
        return inject(intent, new Random(seed));
    }

    /** Injects a fault as {@link #inject(Fault)} does, with the given random source. */
    public Injection inject(Fault intent, Random chance) {
        awaitRestarts();
        return inject(intent, chance, List.of(), null, () -> {});
    }

    /**
     * Injects a fault that is a step of a plan.
     *
     * @param named the nodes of the events that the fault follows, the latest first
     * @param struck runs when the fault is in place, before it is verified
     */
    public Injection inject(
            Fault intent, Random chance, List<String> named, FaultLog.@Nullable Armed armed, Runnable struck) {

        int id = ids.incrementAndGet();
        events.injecting(intent);
        Fault fault = intent;
        String problem = Services.problem(intent, cluster.services());
        try {
            if (problem != null) {
                throw new CannotInjectException("it " + problem);
            }
            fault = intent.resolve(scope(chance, named));
            Effect effect = cluster.effect(fault);
            supervisor.hold(fault, effect);
            return install(new Attempt(id, intent.line(), fault.line(), effect, armed), struck);
        } catch (CannotInjectException e) {
            return skipped(id, intent, fault, String.valueOf(e.getMessage()), armed);
        }
    }

    /**
     * Returns the scope in which one fault's roles are resolved. The first leader that is found stays the leader for
     * all of them.
     */
    private Scope scope(Random chance, List<String> named) {
        Map<String, String> ofEvents = Alias.ofEvents(named, cluster.nodes());
        AtomicReference<@Nullable String> leader = new AtomicReference<>();
        BooleanSupplier isFound = () -> leader.updateAndGet(known -> known == null ? cluster.leader() : known) != null;
        return new Scope(
                cluster.nodes(),
                () -> Waiting.until(isFound, LEADER_PATIENCE) ? leader.get() : null,
                chance,
                alias -> ofEvents.containsKey(alias) ? ofEvents.get(alias) : events.node(alias));
    }

    /** Logs a fault as skipped, with the reason. */
    public void skip(Fault intent, String reason, FaultLog.@Nullable Armed armed) {
        skipped(ids.incrementAndGet(), intent, intent, reason, armed);
    }

    /** Heals all active faults, the newest first. */
    public void healAll() {
        healAll(null);
    }

    /** Heals all active faults, the newest first. A reason marks them as healed early in the log. Not API. */
    public void healAll(@Nullable String reason) {
        List<Injection> newestFirst = new ArrayList<>(open);
        Collections.reverse(newestFirst);
        newestFirst.forEach(injection -> injection.close(reason));
    }

    /** Returns the active injections. */
    public List<Injection> open() {
        return List.copyOf(open);
    }

    @Override
    public void close() {
        healAll();
    }

    /** Returns how long the oldest injection in progress has taken so far, or zero if there is none. */
    public Duration atWork() {
        long now = System.nanoTime();
        return underWay.values().stream()
                .map(begun -> Duration.ofNanos(now - begun))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** A fault whose roles have been resolved to nodes, with its id and its lines before and after that. */
    private record Attempt(int id, String intent, String fault, Effect effect, FaultLog.@Nullable Armed armed) {
        FaultLog.Entry entry(
                FaultLog.Phase phase, long begunNanos, long nanos, Evidence evidence, @Nullable String reason) {
            List<String> links = effect.links().stream().map(Link::toString).toList();
            return new FaultLog.Entry(
                    nanos, begunNanos, id, phase, fault, intent, links, effect.nodes(), evidence, reason, armed);
        }
    }

    private Injection install(Attempt attempt, Runnable struck) {
        underWay.put(attempt.effect(), System.nanoTime());
        try {
            return bringAbout(attempt, struck);
        } finally {
            underWay.remove(attempt.effect());
        }
    }

    private Injection bringAbout(Attempt attempt, Runnable struck) {
        long begun = log.nanos();
        try {
            attempt.effect().install();
            long nanos = log.nanos();
            struck.run();
            Evidence evidence = attempt.effect().installed();
            if (!evidence.proven()) {
                return givenUp(
                        attempt, begun, FaultLog.Phase.FAILED, evidence, "the fault's effect could not be verified");
            }
            FaultLog.Entry entry = attempt.entry(FaultLog.Phase.INSTALLED, begun, nanos, evidence, null);
            Injection injection = new Injection(this, entry, attempt.effect());
            open.add(injection);
            // Mark the installation as finished before the log's listeners are notified.
            underWay.remove(attempt.effect());
            write(entry);
            return injection;
        } catch (CannotInjectException | SupersededException e) {
            return givenUp(attempt, begun, FaultLog.Phase.SKIPPED, NOTHING, String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            return givenUp(attempt, begun, FaultLog.Phase.FAILED, NOTHING, describe(e));
        }
    }

    /**
     * Heals a fault, and logs the outcome. Returns false if the fault could not be undone and is still active. Healing
     * is then retried, at the latest when all faults are healed.
     */
    boolean heal(Injection injection, Effect effect, @Nullable String whyEarly) {
        boolean undone = false;
        FaultLog.Entry installed = injection.entry();
        FaultLog.Phase phase = FaultLog.Phase.HEALED;
        Evidence evidence = NOTHING;
        @Nullable String reason = whyEarly;
        long begun = log.nanos();
        long nanos = begun;
        try {
            effect.undo();
            undone = true;
            List<String> restarted = supervisor.release(effect);
            nanos = log.nanos();
            evidence = JointEvidence.of(
                    effect.undone(), new KilledNodes(cluster, restarted).told(effect, supervisor.deadline()));
            if (!evidence.proven()) {
                phase = FaultLog.Phase.FAILED;
                reason = "healing could not be verified";
            } else if (effect.fruitless() != null) {
                phase = FaultLog.Phase.FAILED;
                reason = effect.fruitless();
            }
        } catch (IOException | RuntimeException e) {
            phase = FaultLog.Phase.FAILED;
            reason = "healing failed: " + describe(e);
        }
        if (undone) {
            open.remove(injection);
        }
        injection.wasEffective = phase == FaultLog.Phase.HEALED && whyEarly == null;
        Attempt attempt = new Attempt(installed.id(), installed.intent(), installed.fault(), effect, installed.armed());
        write(attempt.entry(phase, begun, nanos, evidence, reason));
        return undone;
    }

    /**
     * Undoes and logs an installation that did not succeed. If the undo fails, it is retried when all faults are
     * healed.
     */
    private Injection givenUp(
            Attempt attempt, long begunNanos, FaultLog.Phase phase, Evidence evidence, String reason) {
        boolean undone = undo(attempt.effect());
        FaultLog.Entry entry = attempt.entry(phase, begunNanos, log.nanos(), evidence, reason);
        Injection injection = new Injection(this, entry, undone ? null : attempt.effect());
        if (!undone) {
            open.add(injection);
        }
        underWay.remove(attempt.effect());
        write(entry);
        return injection;
    }

    private Injection skipped(int id, Fault intent, Fault fault, String reason, FaultLog.@Nullable Armed armed) {
        long nanos = log.nanos();
        FaultLog.Entry entry = new FaultLog.Entry(
                nanos,
                nanos,
                id,
                FaultLog.Phase.SKIPPED,
                fault.line(),
                intent.line(),
                List.of(),
                List.of(),
                NOTHING,
                reason,
                armed);
        write(entry);
        return new Injection(this, entry, null);
    }

    private boolean undo(Effect effect) {
        try {
            effect.undo();
            supervisor.release(effect);
            return true;
        } catch (IOException | RuntimeException e) {
            // The caller reports the original failure, not this one.
            return false;
        }
    }

    private static String describe(Exception e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    private void write(FaultLog.Entry entry) {
        try {
            log.write(entry);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the fault log", e);
        }
    }
}
