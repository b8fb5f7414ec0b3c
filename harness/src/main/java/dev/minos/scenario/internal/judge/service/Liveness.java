package dev.minos.scenario.internal.judge.service;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Targets;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.History;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds stalls: times longer than a bound in which a kind of request did not succeed although the store owed service.
 * It takes completions in the order of time, from a history ({@link #of}) or from a running cluster
 * ({@link RunningTally}), and keeps only the long gaps between them. It belongs to one thread.
 */
public final class Liveness {
    private static final Duration SHORTEST_OUTAGE = Duration.ofSeconds(2);

    private final List<String> nodes;
    private final Rule rule;
    /** The time of the last success, for each kind of request that is owed. */
    private final Map<String, Long> servedNanos = new TreeMap<>();

    private final Map<String, Silences> silences = new TreeMap<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final HeldLocks locks = new HeldLocks();

    private record Gap(String kind, long fromNanos, long toNanos, List<HeldLocks.Refusal> refusals) {}

    /**
     * @param kinds the kinds of request whose gaps count
     * @param isAsserted whether a stall is a failure; otherwise it is an outage, which is only reported
     * @param outlastsSlowNodes whether service is also owed while some nodes have a slow disk or processor
     * @param lease how long a lock may stay held
     */
    public record Rule(
            Set<String> kinds,
            Duration bound,
            boolean isAsserted,
            Promises promises,
            boolean outlastsSlowNodes,
            LockLease lease) {
        public Rule(Set<String> kinds, Duration bound, boolean isAsserted, Promises promises) {
            this(kinds, bound, isAsserted, promises, false, LockLease.NONE);
        }

        /**
         * Returns the rule for a scenario. Stalls of an external cluster without faults are only reported, since Minos
         * cannot know whether a majority was healthy.
         */
        public static Rule of(Scenario scenario, SystemUnderTest system) {
            Promises promises = StoreTraits.of(system).promises().heldTo(scenario.holdTo());
            return system.isExternal() && !scenario.breaks()
                    ? new Rule(TrafficKinds.served(scenario, 1), SHORTEST_OUTAGE, false, promises)
                    : new Rule(
                            TrafficKinds.owed(scenario),
                            scenario.timing().recoverWithin(),
                            true,
                            promises,
                            scenario.timing().statesRecovery()
                                    && RunPolicy.of(scenario).maySetDeadlineForSlowNodes(),
                            LockLease.of(
                                    scenario.workload().kind(),
                                    TraitNames.minTtl(StoreTraits.of(system).capabilities())));
        }

        /** Returns the key that sets the bound: that of the scenario if it states one, or else that of the system file. */
        String setting() {
            return outlastsSlowNodes ? "recover-within" : "promises.recover-within";
        }

        /** Returns the stalls as the result of the liveness check, which says so if liveness could not be checked. */
        public Notes listed(Notes stalls) {
            String obstacle = !isAsserted
                    ? "the owner of an external cluster may take it down"
                    : kinds.isEmpty() ? "no group has a client at every node" : null;
            return stalls.asCheck(Checks.LIVENESS, obstacle);
        }
    }

    Liveness(List<String> nodes, Rule rule) {
        this.nodes = List.copyOf(nodes);
        this.rule = rule;
        begin(0);
    }

    /** A time in which one key took no write, while others did. */
    public interface KeyOutage {
        String key();

        /**
         * Returns the times of the failures between two moments, whose minimum and maximum bound the outage. It is
         * empty if they are too few to prove one.
         */
        LongSummaryStatistics proof(long fromNanos, long toNanos);
    }

    /** Returns the stalls of a run that kept its history. */
    public static Notes of(Observed observed, Workload workload, Rule rule, List<KeyOutage> outages) {
        List<FaultSpan> faults = new ArrayList<>(observed.faults());
        faults.addAll(observed.attempts());
        Liveness liveness = new Liveness(observed.voters(), rule);
        List<LivenessViolation> stalls = liveness.stalls(
                observed.history(), workload.kind(), faults, afterSetUp(observed, workload), observed.endNanos());
        if (stalls.stream().noneMatch(LivenessViolation::wasAsked)
                && !outages.isEmpty()
                && rule.kinds().contains(Workload.WRITE)) {
            stalls = Stream.concat(
                            stalls.stream(),
                            liveness.owed(faults, observed.begunNanos(), observed.endNanos())
                                    .flatMap(owed -> liveness.stallOfKeys(outages, owed)))
                    .toList();
        }
        // The final checks allow for an overload. If the store fails them, no overload explains a stall that lasted
        // until then.
        boolean staysDown =
                observed.finals().judged(rule.isAsserted(), observed.machine()).clauses(Effect.STORE_FAILED).stream()
                        .anyMatch(clause -> clause.kind() == Clause.Kind.NO_RECOVERY);
        Predicate<LivenessViolation> isProven = stall -> staysDown && stall.toNanos() >= observed.endNanos();
        return Stalls.NONE
                .and(stalls.stream().filter(isProven.negate()).toList(), rule, observed.machine())
                .and(stalls.stream().filter(isProven).toList(), rule, new MachineLoad(observed::endNanos))
                .notes()
                .and(liveness.undecided(faults, observed.begunNanos(), observed.endNanos()))
                .and(liveness.withheld());
    }

    private Notes withheld() {
        long nanos = silences.values().stream()
                .mapToLong(Silences::longestWithheldNanos)
                .max()
                .orElse(0);
        return nanos == 0
                ? Notes.NONE
                : Notes.remark("Minos' own clients withheld requests for up to " + Phrases.seconds(nanos)
                        + ", which outages and recovery times include.");
    }

    private Stream<LivenessViolation> stallOfKeys(List<KeyOutage> outages, Interval owed) {
        Map<String, LongSummaryStatistics> proofs = new TreeMap<>();
        for (KeyOutage outage : outages) {
            LongSummaryStatistics proof = outage.proof(owed.fromNanos(), owed.toNanos());
            if (proof.getCount() > 0
                    && proof.getMax() - proof.getMin() > rule.bound().toNanos()) {
                proofs.putIfAbsent(outage.key(), proof);
            }
        }
        String which = proofs.size() > 1 ? " (one of " + proofs.size() + " such keys)" : "";
        return proofs.entrySet().stream()
                .limit(1)
                .map(first -> violation(
                        "no write of " + first.getKey() + which + " was acknowledged",
                        first.getValue().getMin(),
                        first.getValue().getMax(),
                        0));
    }

    /** Returns when the clients began. No service is owed to them while the workload's set-up still runs. */
    private static long afterSetUp(Observed observed, Workload workload) {
        History history = observed.history();
        long begun = observed.begunNanos();
        for (int i = 0; i < history.size() && history.process(i) >= workload.clients(); i++) {
            begun = Math.max(begun, history.completedNanos(i));
        }
        return begun;
    }

    List<LivenessViolation> stalls(
            History history, WorkloadKind workload, List<FaultSpan> faults, long begunNanos, long endNanos) {
        begin(begunNanos);
        for (Completion operation : Completion.of(history, workload, endNanos)) {
            if (operation.position() < endNanos) {
                completed(operation, history);
            } else {
                asked(operation);
            }
        }
        List<LivenessViolation> stalls = new ArrayList<>(takeEnded(faults, begunNanos));
        stalls.addAll(ongoing(faults, begunNanos, endNanos));
        return stalls;
    }

    void begin(long nanos) {
        for (String kind : rule.kinds()) {
            servedNanos.put(kind, nanos);
            silences.put(kind, new Silences(nanos));
        }
    }

    private void asked(Completion operation) {
        silences.forEach((kind, own) -> own.completed(
                operation, kind.equals(operation.kind()) || (operation.isWrite() && kind.equals(Workload.WRITE))));
    }

    void completed(Completion operation, @Nullable History history) {
        asked(operation);
        if (operation.isWrite()
                && !rule.lease().equals(LockLease.NONE)
                && rule.kinds().contains(Workload.WRITE)) {
            locks.completed(operation, history == null ? null : history.operation(operation.row()));
        }
        if (operation.isOk()) {
            served(operation.kind(), operation.completedNanos());
            if (operation.isWrite()) {
                served(Workload.WRITE, operation.completedNanos());
                locks.writeAcknowledged();
            }
        }
    }

    private void served(String kind, long now) {
        Long last = servedNanos.get(kind);
        if (last != null && now > last) {
            if (now - last > rule.bound().toNanos()) {
                gaps.add(gap(kind, last, now));
            }
            servedNanos.put(kind, now);
            if (gaps.isEmpty()) {
                silences(kind).forget();
            }
        }
    }

    private Silences silences(String kind) {
        return Objects.requireNonNull(silences.get(kind));
    }

    private Gap gap(String kind, long fromNanos, long toNanos) {
        return new Gap(kind, fromNanos, toNanos, kind.equals(Workload.WRITE) ? locks.refusals() : List.of());
    }

    /** Returns whether {@link #takeEnded} has gaps to look at. */
    boolean hasEndedGaps() {
        return !gaps.isEmpty();
    }

    /**
     * Returns the stalls in the gaps that have ended since the last call.
     *
     * @param knownFromNanos from when on {@code faults} is complete; earlier time is not judged
     */
    List<LivenessViolation> takeEnded(List<FaultSpan> faults, long knownFromNanos) {
        List<LivenessViolation> stalls = gaps.stream()
                .flatMap(gap -> stallsIn(gap, faults, knownFromNanos))
                .toList();
        gaps.clear();
        return stalls;
    }

    /** Returns the stalls since the last success of each kind of request. */
    List<LivenessViolation> ongoing(List<FaultSpan> faults, long knownFromNanos, long nowNanos) {
        return servedNanos.entrySet().stream()
                .flatMap(last -> stallsIn(gap(last.getKey(), last.getValue(), nowNanos), faults, knownFromNanos))
                .toList();
    }

    /**
     * Makes the run unknown if only held locks excuse the time since the last write, because it has not shown that they
     * ever expire.
     */
    Notes undecided(List<FaultSpan> faults, long knownFromNanos, long nowNanos) {
        long from = Math.max(servedNanos.getOrDefault(Workload.WRITE, nowNanos), knownFromNanos);
        Gap gap = gap(Workload.WRITE, from, nowNanos);
        if (gap.refusals().isEmpty()
                || owed(faults, from, nowNanos).findAny().isEmpty()
                || stallsIn(gap, faults, from).findAny().isPresent()) {
            return Notes.NONE;
        }
        String sentence = "all locks were held for the last " + Phrases.seconds(nowNanos - from)
                + ", and the run ended before they had to expire";
        return Notes.of(Effect.UNTESTED.of(Clause.Kind.STALL.saying(sentence)));
    }

    private Stream<LivenessViolation> stallsIn(Gap gap, List<FaultSpan> faults, long knownFromNanos) {
        long from = Math.max(gap.fromNanos(), knownFromNanos);
        if (gap.toNanos() - from <= rule.bound().toNanos()) {
            return Stream.empty();
        }
        List<LivenessViolation> stalls =
                stallsIn(gap, faults, from, rule.lease().conceivable());
        return stalls.isEmpty()
                ? stallsIn(gap, faults, from, rule.lease().allowed()).stream().map(Liveness::unlessLocksLastLonger)
                : stalls.stream();
    }

    private static LivenessViolation unlessLocksLastLonger(LivenessViolation stall) {
        String doubt = "; inconclusive, because every lock was refused, and the store may hold locks for longer than"
                + " their ttl; declare its minimum as 'promises.min-ttl', or 0s if it has none";
        return new LivenessViolation(
                Clause.Kind.STALL.saying(stall.sentence() + doubt), stall.fromNanos(), stall.toNanos(), false);
    }

    /** @param lease how long after a lock was taken its refusals count as service */
    private List<LivenessViolation> stallsIn(Gap gap, List<FaultSpan> faults, long fromNanos, Duration lease) {
        long from = fromNanos;
        String what = gap.kind().equals(Workload.WRITE)
                ? "no write was acknowledged"
                : "no " + gap.kind() + " read succeeded";
        List<Interval> unserved = new ArrayList<>();
        for (HeldLocks.Refusal refusal : gap.refusals()) {
            if (refusal.nanos() > from && refusal.isWithin(lease, faults)) {
                owed(faults, from, refusal.nanos()).forEach(unserved::add);
                from = refusal.nanos();
            }
        }
        owed(faults, from, gap.toNanos()).forEach(unserved::add);
        return unserved.stream()
                .map(owed -> violation(
                        what,
                        owed.fromNanos(),
                        owed.toNanos(),
                        silences(gap.kind()).within(owed.fromNanos(), owed.toNanos())))
                .toList();
    }

    /** Returns the intervals longer than the bound in which the store owed service throughout. */
    private Stream<Interval> owed(List<FaultSpan> faults, long fromNanos, long toNanos) {
        List<FaultSpan> known = faults.stream().map(this::withSicknessAsPause).toList();
        return MajorityHealth.stretches(nodes, rule.promises().quorum(nodes.size()), known, fromNanos, toNanos).stream()
                .filter(healthy -> healthy.nanos() > rule.bound().toNanos());
    }

    /**
     * Treats a hung log disk as a pause of its node, and so a slow disk or processor if the rule says so. Only liveness
     * does this: elsewhere a majority must serve within an election, and detecting a hung disk takes longer.
     */
    private FaultSpan withSicknessAsPause(FaultSpan fault) {
        FaultKind kind = fault.impact() == Impact.OTHER ? fault.kind() : null;
        boolean isOnLog =
                (kind == FaultKind.BLOCK || kind == FaultKind.DELAY) && Targets.isLogSync(Fault.parse(fault.fault()));
        boolean isSlow = isOnLog || kind == FaultKind.SLOW_FSYNC || kind == FaultKind.CPU;
        return (isOnLog && kind == FaultKind.BLOCK) || (isSlow && rule.outlastsSlowNodes())
                ? fault.actingAs(Impact.PAUSES)
                : fault;
    }

    /** @param silentNanos the part of the time in which Minos sent no request, which is never the store's stall */
    private LivenessViolation violation(String what, long fromNanos, long toNanos, long silentNanos) {
        boolean wasAsked = toNanos - fromNanos - silentNanos > rule.bound().toNanos();
        String sentence = String.format(
                Locale.ROOT,
                "%s for %s between %s and %s%s",
                what,
                Phrases.seconds(toNanos - fromNanos),
                Phrases.seconds(fromNanos),
                Phrases.seconds(toNanos),
                rule.isAsserted()
                        ? ", although " + rule.promises().condition() + " all the time ('" + rule.setting()
                                + "' allows " + Durations.text(rule.bound()) + ")"
                        : "");
        String silence = silentNanos == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        "; %sMinos sent no such request for %s of that time",
                        wasAsked || !rule.isAsserted() ? "" : "inconclusive, because ",
                        Phrases.seconds(silentNanos));
        return new LivenessViolation(Clause.Kind.STALL.saying(sentence + silence), fromNanos, toNanos, wasAsked);
    }
}
