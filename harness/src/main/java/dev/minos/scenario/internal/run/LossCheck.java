package dev.minos.scenario.internal.run;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.ReadBack;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.verdict.LeaderOnlyReads;
import dev.minos.scenario.internal.verdict.LossProof;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode.Role;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the write-once keys after the final reads, and looks for lost writes ({@link LossProof}). The strongest mode that
 * responds decides, so a weaker one cannot excuse a loss. A key that seems to have lost writes is read again for a while,
 * because all nodes may lag at once, and its loss is claimed only if every node responds in the last round. Belongs to one
 * thread.
 */
final class LossCheck {
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration REFUSED_PATIENCE = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    /** For reading every write-once key of a long run once, and again for each mode at the other nodes. */
    static final Duration SEARCH_PATIENCE = Duration.ofSeconds(30);

    private final ClientContext shift;
    private final ClientLog log;
    private final History history;
    private final LossProof proof;
    private final ReadBack reads;
    private final Duration searchPatience;
    private final int readers;
    /** Those of the workload, the strongest first, and then those that only show replicas. */
    private final Set<String> modes = new LinkedHashSet<>();
    /** The keys that were read and have lost nothing. */
    private final Set<String> kept = new LinkedHashSet<>();

    /** By mode and node, why it did not return some keys. */
    private final Map<String, String> withheld = new ConcurrentSkipListMap<>();
    /** The modes for which the time did not suffice at some node. */
    private final Set<String> cutShort = new ConcurrentSkipListSet<>();

    private Duration patience = Duration.ZERO;
    private long undecided;
    private long skipped;

    LossCheck(ClientContext shift) {
        this(shift, shift.recorder().snapshot(), shift.closingLog(), Duration.ZERO, 1);
    }

    /**
     * For a history other than the workload's.
     *
     * @param log records the reads
     * @param moreSearch how much longer than usual the write-once keys may be read
     * @param readers how many clients read them at once
     */
    LossCheck(ClientContext shift, History history, ClientLog log, Duration moreSearch, int readers) {
        this.shift = shift;
        this.log = log;
        this.history = history;
        this.proof = new LossProof(history);
        this.reads = new ReadBack(shift, log);
        this.searchPatience = SEARCH_PATIENCE.plus(moreSearch);
        this.readers = readers;
        Workload workload = shift.workload();
        List<Role> order = List.of(Role.STRONGEST, Role.LEADER_LOCAL, Role.OTHER, Role.NODE_LOCAL);
        workload.modes().stream()
                .filter(workload.readModes()::contains)
                .sorted(Comparator.comparing((String mode) -> !shift.claimsLinearizability(mode))
                        .thenComparing(mode -> workload.role(mode) == Role.NODE_LOCAL)
                        .thenComparing(mode -> shift.guarantee(mode) == Guarantee.NONE)
                        .thenComparing(mode -> order.indexOf(workload.role(mode))))
                .forEach(modes::add);
        modes.addAll(shift.replicaModes());
    }

    /** How many keys {@link #run} did not read, or missed at some nodes while others did not respond. */
    long undecided() {
        return undecided;
    }

    /** A store that withholds keys has not passed. Keys that Minos had no time for are only a warning. */
    Observations doubts(Scenario scenario) {
        boolean isGap = undecided > skipped && !LossProof.isIntended(scenario, shift.workload());
        String text = "the acknowledged writes to " + undecided + (undecided == 1 ? " key" : " keys")
                + (undecided > skipped ? " could not be read back" : " were not read back, for lack of time");
        return undecided == 0 || modes.isEmpty() || shift.isInterrupted()
                ? Observations.NONE
                : new Observations(
                        List.of(),
                        List.of(),
                        isGap ? List.of(text) : List.of(),
                        false,
                        isGap ? "" : "Warning: " + text + ".");
    }

    /**
     * @param finalFromNanos when the final reads began; no client may have run since
     * @param patience how long a write may take to reappear, and a node to serve again
     */
    LostWrites run(long finalFromNanos, Duration patience) throws InterruptedException {
        this.patience = patience;
        noteFinalReads(finalFromNanos);
        search();
        List<String> suspects = kept.stream().filter(this::seemsLost).sorted().toList();
        BooleanSupplier hasTime = within(patience);
        for (boolean isLast = false; !isLast && !suspects.isEmpty(); ) {
            // Waiting on one key keeps these reads from swamping the history.
            while (hasTime.getAsBoolean() && !readAgain(suspects.subList(0, 1)).isEmpty()) {
                Thread.sleep(Math.min(PAUSE.toMillis(), patience.toMillis()));
            }
            isLast = !hasTime.getAsBoolean();
            suspects = readAgain(suspects);
        }
        suspects.forEach(kept::remove);
        List<LostWrites.Key> lost = suspects.stream()
                .filter(key -> everyNodeResponded(key) && seemsLost(key))
                .map(this::loss)
                .sorted(Comparator.comparingInt(key -> -key.operations().size()))
                .toList();
        undecided += suspects.size() - lost.size();
        return shift.isInterrupted() ? LostWrites.NONE : new LostWrites(lost);
    }

    /**
     * After {@link #run}, reads the rest: the keys of refused writes, and every node in every mode.
     *
     * @param lagging gets a sentence if a replica does not catch up with a write that has survived
     * @return what could not be read
     */
    Observations readTheRest(List<String> lagging) throws InterruptedException {
        // A dead node refuses writes by the thousand.
        readAnywhere(shuffled(WriteOnceKeys.refused(history)), log, within(REFUSED_PATIENCE));
        for (String mode : modes) {
            sweep(mode);
        }
        lagging.addAll(shift.require(this::replicaBehind));
        String warning = "Warning: not every write was read back at every node, for lack of time ("
                + String.join(", ", cutShort) + ").";
        return shift.isInterrupted()
                ? Observations.NONE
                : new Observations(
                        List.of(),
                        List.of(),
                        withheld.values().stream().limit(1).toList(),
                        false,
                        cutShort.isEmpty() ? "" : warning);
    }

    private void sweep(String mode) throws InterruptedException {
        boolean isReplica = shift.replicaModes().contains(mode);
        Set<String> byDesign = isReplica ? Set.of() : shift.rejectionsByDesign(mode);
        BooleanSupplier hasTime = within(SEARCH_PATIENCE);
        reads.inParallel(shift.system().members(), (node, own) -> {
            Queue<String> unread = new ArrayDeque<>(kept);
            unread.removeIf(key -> !(isReplica || WriteOnceKeys.includes(key))
                    || reads.latest(key, mode).containsKey(node));
            String reader = mode + " reads at " + node;
            BiPredicate<Queue<String>, BooleanSupplier> readAll = (keys, goesOn) -> {
                Reply failure = reads.drain(keys, node, mode, own, goesOn);
                if (failure == null) {
                    withheld.remove(reader);
                } else if (byDesign.contains(LeaderOnlyReads.kindOf(failure.error()))) {
                    withheld.remove(reader);
                    keys.clear();
                } else {
                    withheld.put(
                            reader, reader + " fail for " + keys.size() + " of the written keys: " + failure.error());
                }
                return keys.isEmpty();
            };
            persist(hasTime, () -> readAll.test(unread, hasTime));
            if (!hasTime.getAsBoolean()) {
                boolean unused = readAll.test(take(unread, key -> reads.hasFailed(key, mode, node)), () -> true);
            }
            if (!unread.isEmpty() && !withheld.containsKey(reader)) {
                cutShort.add(mode);
            }
        });
    }

    /** Repeats an attempt until it succeeds, so that an election during these reads does not leave the run unknown. */
    private void persist(BooleanSupplier hasTime, BooleanSupplier attempt) {
        boolean isDone = attempt.getAsBoolean();
        BooleanSupplier isPatient = within(patience);
        while (!isDone && isPatient.getAsBoolean() && !shift.hasFailed()) {
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            isDone = Thread.currentThread().isInterrupted() || !hasTime.getAsBoolean() || attempt.getAsBoolean();
        }
    }

    /** The first violation in these modes, for reads that the run's own check does not see. */
    static Observations violation(Workload workload, Recorder recorder, List<String> modes, String where) {
        Judge judge = new Judge(workload, Judge.OPTIONS, null);
        List<String> found = modes.stream()
                .flatMap(mode ->
                        judge.check(recorder.snapshot(), mode, Expectation.LINEARIZABLE).result().anomalies().stream()
                                .map(anomaly -> "linearizability violation in " + mode + " reads " + where + ": "
                                        + anomaly.description()
                                                .replaceFirst("^The ", "the ")
                                                .replaceFirst("\\.$", "")))
                .limit(1)
                .toList();
        return new Observations(found, List.of(), List.of(), false, "");
    }

    private @Nullable String replicaBehind() {
        for (String mode : modes) {
            boolean isReplica = shift.replicaModes().contains(mode);
            for (String node : shift.system().members()) {
                // A cache may keep an old value of a key that clients have read. They read no write-once key.
                Predicate<String> lags = key -> (isReplica || WriteOnceKeys.includes(key))
                        && reads.latest(key, mode).containsKey(node)
                        && isOutdated(key, reads.latest(key, mode).get(node));
                List<String> behind = kept.stream().filter(lags).toList();
                Queue<String> unread = new ArrayDeque<>(behind);
                // The others are read only once the first has arrived.
                reads.drain(unread, node, mode, log, () -> unread.size() == behind.size() || !lags.test(behind.get(0)));
                String key = behind.stream().filter(lags).findFirst().orElse(null);
                if (key != null) {
                    return shift.replicasDiffer(mode + " reads on " + node + " miss the acknowledged write to " + key);
                }
            }
        }
        return null;
    }

    private boolean isOutdated(String key, @Nullable Object value) {
        return WriteOnceKeys.includes(key)
                ? !key.equals(WriteOnceKeys.keyOf(String.valueOf(value)))
                : !proof.lost(key, Collections.singleton(value)).isEmpty()
                        || (!proof.hasSource(key, value) && !values(key).contains(value));
    }

    private void noteFinalReads(long fromNanos) {
        for (int i = 0; i < history.size(); i++) {
            String mode = history.mode(i);
            if (history.invokedNanos(i) >= fromNanos && history.outcome(i) == Outcome.OK && mode != null) {
                Operation read = history.operation(i);
                kept.add(String.valueOf(read.key()));
                reads.latest(String.valueOf(read.key()), mode).put(String.valueOf(read.node()), read.result());
            }
        }
    }

    /** Reads each write-once key once. */
    private void search() throws InterruptedException {
        Queue<String> unread = shuffled(WriteOnceKeys.acknowledged(history));
        kept.addAll(unread);
        BooleanSupplier hasTime = within(searchPatience);
        reads.inParallel(
                Collections.nCopies(readers, unread),
                (keys, own) -> persist(hasTime, () -> {
                    readAnywhere(keys, own, hasTime);
                    return keys.isEmpty() || modes.isEmpty();
                }));
        boolean isOutOfTime = !hasTime.getAsBoolean();
        Predicate<String> hasFailed = key -> modes.stream()
                .anyMatch(mode -> shift.system().members().stream().anyMatch(node -> reads.hasFailed(key, mode, node)));
        // Reads that hang use up the time. Their keys get a last try, and are then withheld, not skipped.
        Queue<String> withheldKeys = take(unread, isOutOfTime ? hasFailed : key -> true);
        if (isOutOfTime) {
            readAnywhere(withheldKeys, log, () -> true);
        }
        skipped = unread.size();
        unread.addAll(withheldKeys);
        unread.forEach(kept::remove);
        undecided = unread.size();
    }

    private static Queue<String> take(Queue<String> keys, Predicate<String> which) {
        Queue<String> taken = new ArrayDeque<>(keys.stream().filter(which).toList());
        keys.removeIf(which);
        return taken;
    }

    /** Only the strongest mode counts: a weaker one may still show what that has lost. */
    private void readAnywhere(Queue<String> keys, ClientLog own, BooleanSupplier hasTime) {
        modes.stream()
                .limit(1)
                .forEach(mode -> shift.system().members().forEach(node -> reads.drain(keys, node, mode, own, hasTime)));
    }

    /** Whatever part of them there is time for covers the whole run. */
    private static Queue<String> shuffled(List<String> keys) {
        List<String> copy = new ArrayList<>(keys);
        Collections.shuffle(copy, new Random(keys.size()));
        return new ConcurrentLinkedQueue<>(copy);
    }

    /** Asks every node, in the strongest mode that it serves, and returns the keys that still seem lost. */
    private List<String> readAgain(List<String> keys) throws InterruptedException {
        keys.forEach(key -> modes.forEach(mode -> reads.latest(key, mode).clear()));
        BooleanSupplier hasTime = within(searchPatience);
        reads.inParallel(shift.system().members(), (node, own) -> {
            Queue<String> unread = new ArrayDeque<>(keys);
            modes.forEach(mode -> reads.drain(unread, node, mode, own, hasTime));
        });
        return keys.stream()
                .filter(key -> reads.latest(key, modes.iterator().next()).isEmpty() || seemsLost(key))
                .toList();
    }

    private boolean seemsLost(String key) {
        return !proof.lost(key, values(key)).isEmpty();
    }

    /** What the nodes returned in the strongest mode in which any responded. */
    private Set<@Nullable Object> values(String key) {
        for (String mode : modes) {
            if (!reads.latest(key, mode).isEmpty()) {
                return new LinkedHashSet<>(reads.latest(key, mode).values());
            }
        }
        return new LinkedHashSet<>();
    }

    private boolean everyNodeResponded(String key) {
        return shift.system().members().stream()
                .allMatch(node ->
                        modes.stream().anyMatch(mode -> reads.latest(key, mode).containsKey(node)));
    }

    private BooleanSupplier within(Duration time) {
        long deadline = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - deadline < 0 && !shift.isInterrupted();
    }

    private LostWrites.Key loss(String key) {
        List<Operation> lost = proof.lost(key, values(key));
        return new LostWrites.Key(
                key, lost.stream().map(Operation::index).toList(), sentence(lost.get(lost.size() - 1), values(key)));
    }

    private static String sentence(Operation last, Set<@Nullable Object> values) {
        String what = last.f().equals(Operation.DELETE)
                ? "delete of " + last.key()
                : last.f() + " of \"" + last.argument() + "\" to " + last.key();
        String instead = values.stream()
                .map(value -> value == null ? "no value" : "the older value \"" + value + "\"")
                .collect(Collectors.joining(" or "));
        return "The " + what + " was acknowledged" + (last.node() == null ? "" : " by " + last.node())
                + ", but in the final reads every node has " + instead + ".";
    }
}
