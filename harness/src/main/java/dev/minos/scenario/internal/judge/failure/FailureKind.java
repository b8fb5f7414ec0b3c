package dev.minos.scenario.internal.judge.failure;

import dev.minos.checker.Anomaly;
import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.Remains;
import dev.minos.history.History;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.AnomalyKind;
import dev.minos.scenario.internal.judge.stored.EarlierReleases;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.ReadMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a run failed, without what differs between two occurrences of one bug: nodes, keys, values and times.
 *
 * @param key the same for failures of one kind, in any process; one line. Journals store it
 * @param description one line for the user. It may contain text from a node's log
 * @param mode the violated read mode or guarantee; null for other failures
 * @param releasedKeys the keys that earlier releases gave this failure, if they differ. Users' files of known findings have them
 * @param trace the log of a crash, with the lines before it; empty for other failures
 */
public record FailureKind(
        Category category,
        String key,
        String description,
        @Nullable String mode,
        List<String> releasedKeys,
        List<String> trace) {

    public FailureKind(Category category, String key, String description, @Nullable String mode) {
        this(category, key, description, mode, List.of(), List.of());
    }
    /** First what clients see. The rest go from cause to consequence: a node logs a crash, exits, and stays away. */
    public enum Category {
        LOST_WRITES,
        ANOMALY,
        STALENESS_BOUND,
        CRASH_LINE,
        EXIT,
        /** Any failure that has no category of its own. */
        OTHER,
        DIVERGED,
        NO_RECOVERY,
        STALL
    }

    public static final FailureKind LOST_WRITES =
            new FailureKind(Category.LOST_WRITES, "lost-writes", "acknowledged writes are lost", null);

    private static final String ORDER = "/order";
    private static final String STALE = Note.STALE_READ;
    private static final String UNDECIDED = ORDER + "/other";

    private static final List<ReadMode.Role> STRONGEST_FIRST =
            List.of(ReadMode.Role.STRONGEST, ReadMode.Role.LEADER_LOCAL, ReadMode.Role.OTHER, ReadMode.Role.NODE_LOCAL);

    /** Compares only the keys, because two occurrences of one failure may be described differently. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FailureKind kind && key.equals(kind.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }

    /** Returns whether clients saw the failure, as an anomaly or as lost writes. */
    public boolean isWrongData() {
        return mode != null || category == Category.LOST_WRITES;
    }

    /** Returns whether the failure is an anomaly that lost writes can cause. */
    public boolean mayFollowLoss() {
        String family = mode == null ? "" : key.substring(mode.length() + 1);
        return category == Category.STALENESS_BOUND
                || (isOfOrder(key, mode) && !isStaleRead())
                || AnomalyKind.familyMayFollowLoss(family);
    }

    /** Returns whether a read missed a write that was read again later, and so was not lost. */
    public boolean isStaleRead() {
        return key.equals(mode + STALE);
    }

    /** Returns whether the failure violates linearizability, and later reads do not show whether a write was lost. */
    public boolean isUndecided() {
        return key.equals(mode + UNDECIDED);
    }

    /**
     * Returns whether a replay with the shown failures reproduces this one. It is a matter of chance whether a key is
     * read again in time.
     */
    public boolean recursIn(List<FailureKind> shown) {
        return recurs(key, shown);
    }

    /** Returns whether a replay with the shown failures reproduces the failure with this key. */
    public static boolean recurs(String key, List<FailureKind> shown) {
        boolean isContradicted = key.endsWith(STALE) && shown.contains(LOST_WRITES);
        return shown.stream()
                .anyMatch(other -> other.key.equals(CrashKey.inAnyBuild(key))
                        || (CrashKey.of(key).isPresent() && other.releasedKeys.contains(CrashKey.inAnyBuild(key)))
                        || (!isContradicted && isOfOrder(key, other.mode) && isOfOrder(other.key, other.mode)));
    }

    /** Returns whether a run shows the failure with this key. Any run does if the key is null. */
    public static boolean isShownBy(@Nullable String key, RecordedRun run) throws IOException {
        return key == null || recurs(key, shownBy(run));
    }

    private static boolean isOfOrder(String key, @Nullable String mode) {
        return key.startsWith(mode + ORDER + "/");
    }

    /**
     * Returns whether a violation of linearizability in a mode may be the failure with this key.
     *
     * @param key null for any failure
     */
    public static boolean mayViolate(@Nullable String key, String mode, Expectation expected) {
        boolean isSeenByReads = key == null || key.equals(LOST_WRITES.key) || key.startsWith(mode + "/");
        return (isSeenByReads && expected == Expectation.LINEARIZABLE) || (key != null && isOfOrder(key, mode));
    }

    /** Returns whether the anomaly shows this failure. Lost writes show as anomalies of the modes that forbid them. */
    public boolean covers(ModeResult result, Anomaly anomaly) {
        return equals(LOST_WRITES)
                ? result.expectation().isStrict()
                : recursIn(List.of(family(result, anomaly.name(), RunRecord.NONE)));
    }

    /** Returns whether the first anomaly of a mode, which is the one that is drawn, shows this failure. */
    public boolean isShownFirstIn(ModeResult result) {
        return isWrongData()
                && !result.anomalies().isEmpty()
                && covers(result, result.anomalies().get(0));
    }

    /** Returns the kind by which a run is grouped: the first of {@link #findings}, or null. */
    public static @Nullable FailureKind of(RecordedRun run) throws IOException {
        return findings(run).stream().findFirst().orElse(null);
    }

    /**
     * Returns the bugs that a run shows, the most specific symptom first. The result is empty if the run did not fail,
     * if its verdict is unknown, if the testbed failed, or if its faults destroyed more than a store promises to
     * tolerate.
     */
    public static List<FailureKind> findings(RecordedRun run) throws IOException {
        RunVerdict verdict = run.verdict();
        return isBeyondTolerance(run) ? List.of() : forbidden(run, verdict);
    }

    /**
     * Returns everything that a run shows, whatever its faults: first what its scenario forbids, then expects, then
     * allows.
     */
    public static List<FailureKind> shownBy(RecordedRun run) throws IOException {
        RunVerdict verdict = run.verdict();
        List<FailureKind> kinds = new ArrayList<>(forbidden(run, verdict));
        if (verdict.conclusion() != Conclusion.FAILED) {
            kinds.addAll(anomalies(run, verdict, Set.of(Expectation.VIOLATION)));
            kinds.addAll(anomalies(run, verdict, Set.of(Expectation.ANY)));
        }
        return kinds;
    }

    /**
     * Returns the failures that the run's scenario forbids. Lost writes come first, because they also show as stale
     * reads.
     */
    private static List<FailureKind> forbidden(RecordedRun run, RunVerdict verdict) throws IOException {
        if (!verdict.isStoreFailure()) {
            return List.of();
        }
        List<FailureKind> kinds = new ArrayList<>();
        if (verdict.cause() == Cause.LOST_WRITES
                || verdict.lostWrites() > 0
                || verdict.recorded().lostWrites().modes().stream().anyMatch(WriteModeResult::violated)) {
            kinds.add(LOST_WRITES);
        }
        kinds.addAll(anomalies(run, verdict, Set.of(Expectation.LINEARIZABLE, Expectation.KEPT)));
        List<Note> failures = new ArrayList<>();
        for (Note failure : verdict.recorded().failures()) {
            String symptom = failure.symptom();
            if (failure.kind() == Clause.Kind.CHANGED_KEY && symptom.endsWith(STALE)) {
                kinds.add(staleRead(symptom.substring(0, symptom.length() - STALE.length()), LOST_WRITES.key));
            } else {
                failures.add(failure);
            }
        }
        if (failures.isEmpty() && kinds.isEmpty()) {
            failures.addAll(EarlierReleases.failures(verdict.sentence()));
        }
        kinds.addAll(StoreFailures.kinds(failures, run.files().nodes()));
        return kinds.isEmpty()
                ? List.of(StoreFailures.other(verdict.sentence()))
                : kinds.stream().distinct().toList();
    }

    /**
     * Returns the kinds of anomalies in the modes with these expectations. The strongest mode comes first, because what
     * violates it also shows in the weaker ones.
     */
    private static List<FailureKind> anomalies(RecordedRun run, RunVerdict verdict, Set<Expectation> expected)
            throws IOException {
        List<ReadMode> declared = run.info().systemModes();
        List<FailureKind> kinds = verdict.modes().stream()
                .filter(mode -> mode.verdict() == ModeResult.Word.VIOLATED
                        && expected.contains(mode.violatesClaim() ? Expectation.KEPT : mode.expectation()))
                .sorted(Comparator.comparing(mode -> ReadMode.named(declared, mode.mode())
                        .map(read -> STRONGEST_FIRST.indexOf(read.role()))
                        .orElse(STRONGEST_FIRST.size())))
                .flatMap(mode -> families(mode, verdict.recorded()))
                .toList();
        if (kinds.stream().noneMatch(FailureKind::isUndecided)) {
            return kinds;
        }
        History history = run.history();
        return kinds.stream().map(kind -> kind.decidedBy(history)).toList();
    }

    private FailureKind decidedBy(History history) {
        return mode != null && isUndecided() && StaleValues.areIn(history, mode) ? staleRead(mode, mode + ORDER) : this;
    }

    private static FailureKind staleRead(String mode, String releasedKey) {
        String description = "linearizability violation in " + mode + " reads: a stale read";
        return new FailureKind(Category.ANOMALY, mode + STALE, description, mode, List.of(releasedKey), List.of());
    }

    /**
     * Returns the families of a mode's anomalies. The family with the most anomalies comes first, since it gives a
     * finding its title.
     */
    private static Stream<FailureKind> families(ModeResult mode, RunRecord recorded) {
        Stream<String> names = mode.anomalies().isEmpty()
                ? Stream.of("nonlinearizable")
                : mode.anomalies().stream().map(Anomaly::name);
        List<FailureKind> kinds =
                names.map(name -> family(mode, name, recorded)).toList();
        return kinds.stream()
                .distinct()
                .sorted(Comparator.comparing((FailureKind kind) -> -Collections.frequency(kinds, kind))
                        .thenComparing(FailureKind::key));
    }

    /**
     * Returns the kind of failure that an anomaly of a mode belongs to. Which pattern a counterexample has depends on
     * the operations around the bug, so related patterns are merged.
     */
    private static FailureKind family(ModeResult result, String anomaly, RunRecord recorded) {
        String mode = result.mode();
        if (result.violatesBound() && !result.expectation().isStrict()) {
            return new FailureKind(
                    Category.STALENESS_BOUND,
                    mode + "/staleness-bound",
                    "staleness bound violated in " + mode + " reads",
                    mode);
        }
        String family = AnomalyKind.family(anomaly);
        if (AnomalyKind.of(anomaly) == AnomalyKind.INVENTED) {
            return new FailureKind(
                    Category.ANOMALY,
                    mode + "/" + family,
                    mode + " reads return a value that had not been written, or whose write had failed",
                    mode);
        }
        if (result.subject().linearizability()) {
            String key = mode + (AnomalyKind.of(anomaly) == AnomalyKind.CYCLE ? ORDER + "/lost-update" : UNDECIDED);
            String title = Verdicts.title(result, mode + " reads", recorded);
            return new FailureKind(Category.ANOMALY, key, title, mode, List.of(mode + ORDER), List.of());
        }
        return new FailureKind(
                Category.ANOMALY, mode + "/" + family, "guarantee '" + mode + "' violated: " + family, mode);
    }

    /**
     * Returns whether the run's faults destroyed more than a store promises to tolerate. A quorum survives damage only
     * to a minority of its disks, and never a voter that returns with an old copy of its own. A wiped member counts
     * until it has rejoined.
     */
    private static boolean isBeyondTolerance(RecordedRun run) throws IOException {
        List<FaultSpan> harmful = new ArrayList<>();
        for (FaultSpan fault : run.faults()) {
            Remains remains = fault.wasActive() ? fault.remains() : Remains.NOTHING;
            if (remains == Remains.OLD_FILES) {
                return true;
            }
            if (remains == Remains.DAMAGED_FILES || remains == Remains.NO_FILES) {
                harmful.removeIf(earlier -> earlier.remains() == Remains.NO_FILES
                        && earlier.log().phase() == FaultLog.Phase.HEALED
                        && earlier.toNanos() <= fault.certain().fromNanos());
                harmful.add(fault);
                if (2
                                * harmful.stream()
                                        .flatMap(one -> one.nodes().stream())
                                        .distinct()
                                        .count()
                        >= run.info().clusterSize()) {
                    return true;
                }
            }
        }
        return false;
    }
}
