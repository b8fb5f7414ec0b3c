package dev.minos.scenario.internal.execute.reach;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.language.Targets;
import dev.minos.history.History;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Condition.Kind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.judge.mode.Vacuity;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.Capability;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for the conditions of a scenario, and reports those that were missed. It belongs to the thread of the run. */
public final class Conditions {
    private static final Set<Kind> AFTER_HEALING = Set.of(Kind.RESTART, Kind.SNAPSHOT, Kind.RECOVERY);
    private static final String DECLARE = "state under 'promises' in the system file when the store must serve";
    private static final long GLANCE_NANOS = Duration.ofMillis(20).toNanos();
    private static final long STATUS_NANOS = Duration.ofMillis(100).toNanos();

    /** A failover that is not required is awaited only for the condition's time divided by this number. */
    private static final int SHORT_WAIT_DIVISOR = 6;

    private final Scenario scenario;
    private final Promises promises;
    private final SystemUnderTest system;
    private final Situations situations;
    private final BooleanSupplier isOver;
    private final List<String> missed = new ArrayList<>();
    /** The nodes that the faults of each step have taken away. */
    private final Map<List<String>, Set<String>> struck = new HashMap<>();
    /** The nodes without which every key was still served. */
    private final Set<String> dispensable = new HashSet<>();
    /** Why an optional failover did not happen; null if none was missed. */
    private @Nullable String noFailover;

    private Rounds rounds = Rounds.NONE;

    /** @param isOver whether the run's outcome is settled, so that nothing is worth waiting for */
    public Conditions(Scenario scenario, SystemUnderTest system, Situations situations, BooleanSupplier isOver) {
        this.scenario = scenario;
        this.promises = StoreTraits.of(system).promises().heldTo(scenario.holdTo());
        this.system = system;
        this.situations = situations;
        this.isOver = isOver;
    }

    /** Waits for the conditions of one step, which are counted from the creation of this object. */
    public final class OfStep {
        private final Step step;
        private final Map<Kind, Long> before = new EnumMap<>(Kind.class);
        private final long missedFaults = situations.missedFaults();

        private boolean needsNextNode;

        private OfStep(Step step) {
            this.step = step;
            step.reach().forEach(condition -> before.put(condition.kind(), situations.count(condition.kind())));
        }

        /** Waits while the faults are active; returns whether a failover ended the wait. */
        public boolean hold() {
            boolean hasFailedOver = false;
            for (Condition condition : step.reach()) {
                if (condition.kind() == Kind.FAILOVER) {
                    hasFailedOver |= awaitFailover(condition);
                } else if (!AFTER_HEALING.contains(condition.kind())) {
                    awaitInStep(condition, "during", true);
                }
            }
            return hasFailedOver;
        }

        /**
         * Returns whether the step should be repeated on a node that it has not struck yet, which may show what this
         * one did not.
         */
        public boolean needsNextNode() {
            return needsNextNode;
        }

        private boolean awaitFailover(Condition condition) {
            boolean isRandom = step.faults().stream().allMatch(line -> Targets.maySpareTheLeader(Fault.parse(line)));
            Set<String> away = situations.away();
            int voters = system.voters().size();
            boolean isOwed = (has(Capability.LEADER) && promises.orMajority())
                    || voters - away.size() >= promises.quorum(voters);
            if ((isRandom || !has(Capability.LEADER)) && !situations.isVacant()) {
                // The fault has spared the leader.
                return false;
            }
            if (has(Capability.LEADER) && isOwed) {
                return awaitInStep(condition, "during", true);
            }
            boolean hasFailedOver =
                    watch(before.getOrDefault(Kind.FAILOVER, 0L) + condition.times(), away, isRandom, isOwed);
            // Each node has data of its own to lose, but only one can be the leader of an unsharded store.
            boolean isOneOfSeveral = has(Capability.SHARDED)
                    || dispensable.containsAll(away)
                    || step.faults().stream().anyMatch(line -> Impact.of(line).restartsNodes());
            Set<String> own = struck.computeIfAbsent(step.faults(), first -> new HashSet<>());
            needsNextNode = own.addAll(away) && !own.containsAll(system.nodes()) && isOneOfSeveral && missed.isEmpty();
            return hasFailedOver;
        }

        /**
         * Waits for a failover, for a time that depends on what the clients observe. Returns whether the failover
         * happened.
         */
        private boolean watch(long target, Set<String> away, boolean isRandom, boolean isOwed) {
            // A node that is cut off may go on serving until another takes over. A stopped one is missed at once.
            boolean mayLinger = !isRandom
                    && step.faults().stream().anyMatch(Fault::cutsLinks)
                    && !struck.getOrDefault(step.faults(), Set.of()).containsAll(away);
            Duration shortWait = scenario.reachWithin().dividedBy(SHORT_WAIT_DIVISOR);
            long start = System.nanoTime();
            while (situations.count(Kind.FAILOVER) < target) {
                if (!isWorthWaiting(Kind.FAILOVER) || noFailover != null || situations.missedFaults() != missedFaults) {
                    return false;
                }
                String key = situations.stoppedKey();
                boolean isMissed = key != null || situations.isSilent() || has(Capability.LEADER);
                // A failover of single keys is required only if the system file declares shards; otherwise they may
                // have no replicas.
                boolean isDue = isMissed && isOwed && (situations.isSilent() || has(Capability.SHARDED));
                boolean mayCome = isMissed ? !isOwed : situations.isInDoubt();
                Duration wait =
                        isDue ? scenario.reachWithin() : mayLinger || (mayCome && !isRandom) ? shortWait : step.hold();
                Duration waited = Duration.ofNanos(System.nanoTime() - start);
                if (waited.compareTo(wait) > 0) {
                    String outage = (key == null ? "no other node took over" : key + " took no write") + " while "
                            + String.join(", ", away) + (away.size() == 1 ? " was" : " were") + " away for "
                            + waited.toSeconds() + " s";
                    if (isDue) {
                        missed.add("the scenario did not reach 'failover': " + outage + " (raise --reach-within, or "
                                + DECLARE + ")");
                    } else if (isMissed) {
                        noFailover = outage + (isOwed ? "; 'sharded: true' in the system file requires one" : "");
                    } else {
                        dispensable.addAll(away);
                    }
                    return false;
                }
                LockSupport.parkNanos(GLANCE_NANOS);
            }
            return true;
        }

        /** Waits for the conditions that can arise only after the step's faults are healed. */
        public void healed() {
            step.reach().stream()
                    .filter(condition -> AFTER_HEALING.contains(condition.kind()))
                    .forEach(condition -> awaitInStep(condition, "after", false));
        }

        /**
         * Returns whether the condition was met. It does not wait after a fault that did not take effect, which is
         * reported separately.
         */
        private boolean awaitInStep(Condition condition, String when, boolean isHeld) {
            String where = when + " '" + String.join(", ", step.faults()) + "'";
            return situations.missedFaults() == missedFaults
                    && await(condition, before.getOrDefault(condition.kind(), 0L), where, isHeld);
        }
    }

    /**
     * Before a step that needs a failover, waits until the node at which its faults would aim is the newest leader and
     * serves. Otherwise they could hit a deposed leader, or an earlier election could count as theirs.
     */
    public void awaitServingLeader(Step step, Supplier<@Nullable String> target) {
        if (!has(Capability.LEADER)
                || step.reach().stream().noneMatch(condition -> condition.kind() == Kind.FAILOVER)) {
            return;
        }
        long start = System.nanoTime();
        while (isWorthWaiting(Kind.FAILOVER) && !isLate(start)) {
            String leader = target.get();
            if (leader != null && leader.equals(situations.newestLeader()) && !situations.isPending(Kind.FAILOVER)) {
                return;
            }
            LockSupport.parkNanos(STATUS_NANOS);
        }
    }

    /**
     * Returns whether to wait for a condition. One missed condition makes the run unknown, so later ones get no time.
     */
    private boolean isWorthWaiting(Kind kind) {
        return obstacle(kind) == null && missed.isEmpty() && !isOver.getAsBoolean();
    }

    private boolean isLate(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(scenario.reachWithin()) > 0;
    }

    /** Starts to count the conditions of a step. Call it just before the step's faults are injected. */
    public OfStep of(Step step) {
        return new OfStep(step);
    }

    /** @param isViolated whether a violation has made further rounds needless */
    public void ran(Rounds done, boolean isViolated) {
        rounds = done;
        if (isViolated) {
            return;
        }
        if (done.begun() < scenario.rounds()) {
            missed.add("only " + done.begun() + " of " + scenario.rounds() + " rounds ran"
                    + (isOver.getAsBoolean()
                            ? ""
                            : ", because the store took no writes after the last (raise 'recover-within')"));
        } else {
            missed.addAll(done.idleSteps(scenario.plan()));
        }
    }

    /** Waits for the conditions of the whole run, after the last fault and while the clients still run. */
    public void awaitRest() {
        scenario.reach().stream()
                // A store without a leader may need no failover.
                .filter(condition -> condition.kind() != Kind.FAILOVER || has(Capability.LEADER))
                .forEach(condition -> await(condition, 0, "in the whole run", false));
    }

    /** Waits for a condition, and returns whether it was met. */
    private boolean await(Condition condition, long before, String where, boolean isHeld) {
        Kind kind = condition.kind();
        long start = System.nanoTime();
        while (isWorthWaiting(kind)) {
            boolean canRise = isHeld || situations.isPending(kind);
            long count = situations.count(kind) - before;
            if (count >= condition.times()) {
                return true;
            }
            if (!canRise || isLate(start)) {
                String waited = canRise
                        ? ", despite a wait of " + scenario.reachWithin().toMillis() / 1e3 + " s"
                        : "";
                missed.add("the scenario did not reach '" + condition.text() + "': " + kind.counted(count) + " " + where
                        + waited + " (" + advice(kind, canRise) + ")");
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        return false;
    }

    private String advice(Kind kind, boolean hasWaited) {
        if (!hasWaited) {
            return kind == Kind.FAILOVER
                    ? "lengthen the fault that hits the leader, or hold it with 'reach: failover' in a schedule step"
                    : "add a fault that causes it, or raise --time";
        }
        return "raise --reach-within, or "
                + switch (kind) {
                    case FAILOVER -> failoverAdvice();
                    case RESTART, RECOVERY -> "look in the nodes' logs for why they do not serve";
                    case SNAPSHOT -> "make the store compact its log sooner";
                    case CAS_RACE -> "give more clients the operation 'racing-cas'";
                    case WRITE -> "add writers";
                };
    }

    private String failoverAdvice() {
        if (situations.isPending(Kind.FAILOVER)) {
            return "find out why " + situations.newestLeader() + " reports that it leads but acknowledges no write";
        }
        if (situations.hasWrittenWithin(scenario.reachWithin().dividedBy(2))) {
            return "use a fault that stops the leader's writes, which continued; " + DECLARE;
        }
        return (system.voters().size() == 2 ? "add a third node if an election needs a majority, or " : "") + DECLARE;
    }

    /** Returns why this system cannot show the situation, or null if it can. */
    private @Nullable String obstacle(Kind kind) {
        if (system.nodes().size() == 1 && (kind == Kind.FAILOVER || kind == Kind.SNAPSHOT)) {
            return "the cluster has one node";
        }
        return switch (kind) {
            case FAILOVER -> promises.failsOver() ? null : "the system declares that it has none";
            case SNAPSHOT ->
                !system.isExternal()
                                && SnapshotReceipts.areShownBy(system.logRules().snapshots())
                        ? null
                        : "no log line is known to show one";
            case CAS_RACE -> has(Capability.CAS) ? null : "the system has no CAS";
            case RESTART, RECOVERY, WRITE -> null;
        };
    }

    private boolean has(Capability capability) {
        return system.capabilities().contains(capability);
    }

    /** Returns a clause for each condition that the run has missed. */
    public List<String> missed() {
        return List.copyOf(missed);
    }

    /** Returns the times without a leader, if the store never fails over and so owes no service in them. */
    public List<FaultSpan> excused() {
        return promises.failsOver() ? List.of() : situations.vacancies();
    }

    private @Nullable String whyNoFailover() {
        return noFailover != null || has(Capability.LEADER) || !missed.isEmpty()
                ? noFailover
                : dispensable.isEmpty() ? "the system reports no leader" : "writes went on without one";
    }

    public Reached reached(WorkloadKind workload, History history) {
        Map<String, Long> counts = new HashMap<>();
        Map<String, String> notObserved = new HashMap<>();
        for (Kind kind : Kind.values()) {
            String obstacle = kind == Kind.FAILOVER && obstacle(kind) == null ? whyNoFailover() : obstacle(kind);
            long count = situations.count(kind);
            if ((count > 0 && kind != Kind.RECOVERY) || (scenario.asksFor(kind) && obstacle == null)) {
                counts.put(kind.text(), count);
            } else if (scenario.asksFor(kind) && obstacle != null) {
                notObserved.put(kind.text(), obstacle);
            }
        }
        if (scenario.rounds() > 1) {
            counts.put(Reached.ROUND, rounds.begun());
            counts.put(Reached.COMPLETE_ROUND, rounds.complete());
        }
        return new Reached(counts, workload.isOfRegisters() ? Vacuity.readBack(history) : 0, notObserved);
    }
}
