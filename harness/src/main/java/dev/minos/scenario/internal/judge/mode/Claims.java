package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.internal.key.Evidence;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.Check;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.Thrown;
import dev.minos.scenario.internal.describe.promise.FailedChanges;
import dev.minos.scenario.internal.describe.state.OrderedState;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.system.Guarantee;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a read mode promises regardless of the scenario's expectation: that it returns only values that were
 * written, and its {@link Guarantee} if the workload's checker decides a different one. It belongs to one thread.
 */
public final class Claims {
    /** The number of counterexamples that are kept. More show nothing new, and make the page unreadable. */
    public static final int MOST_VIOLATIONS = 10;

    private final Workload workload;
    private final String mode;
    private final History history;
    private final Supplier<@Nullable WorkloadState> stored;
    private final List<Check> checks = new ArrayList<>();
    private CheckResult shown;

    /**
     * @param stored gives the workload's state of this history
     * @param shown the result to report if no claim is broken
     */
    public Claims(
            Workload workload,
            String mode,
            History history,
            Supplier<@Nullable WorkloadState> stored,
            CheckResult shown) {
        this.workload = workload;
        this.mode = mode;
        this.history = history;
        this.stored = stored;
        this.shown = shown;
    }

    /** Returns the result to report. The proof of a broken claim replaces anomalies that the scenario may allow. */
    public CheckResult shown() {
        return shown;
    }

    /** @param own the result of the workload's checker */
    public List<Check> check(CheckResult own, Expectation expected, CheckOptions options) {
        if (workload.kind().promises().contains(mode)) {
            return List.of();
        }
        if (expected.isStrict() && own.validity() == Validity.INVALID) {
            if (mayHideInventedValues(own)) {
                add(Checks.WRITTEN_VALUES, () -> writtenValues(own));
            }
            return checks.stream().filter(Checks::hasFailed).toList();
        }
        add(Checks.WRITTEN_VALUES, () -> writtenValues(own));
        Guarantee claim = workload.guarantee(mode);
        Supplier<CheckResult> check = switch (claim) {
            // The final reads check that replicas converge.
            case NONE, EVENTUAL -> null;
            case SEQUENTIAL -> () -> sequential(own, options);
            case READ_AFTER_WRITE -> () -> readAfterWrite(own, options);
            case LINEARIZABLE,
                    STRICT_SERIALIZABLE,
                    SERIALIZABLE,
                    SNAPSHOT_ISOLATION,
                    REPEATABLE_READ,
                    READ_COMMITTED,
                    READ_UNCOMMITTED ->
                isDecidedByWorkload(claim)
                        ? null
                        : () -> isOfRegisters(own) && own.validity() == Validity.VALID ? own : undecidable();
        };
        if (check != null) {
            add(claim.text(), check);
        }
        return checks;
    }

    /**
     * Returns whether the few counterexamples that are kept show only lost writes. The store's promises could then
     * excuse the run, although it may also have returned a value that no client wrote.
     */
    private static boolean mayHideInventedValues(CheckResult own) {
        return own.verdict() != null
                && own.anomalies().stream().limit(MOST_VIOLATIONS).allMatch(AnomalyKind::mayFollowLoss);
    }

    private boolean isDecidedByWorkload(Guarantee claim) {
        String level = workload.levels().getOrDefault(mode, claim.text());
        return workload.kind().isRequiredBy(claim)
                && (level.equals(claim.text()) || level.equals(Guarantee.STRICT_SERIALIZABLE.text()));
    }

    private CheckResult undecidable() {
        String level = workload.levels().get(mode);
        return CheckResult.unknown(
                level == null
                        ? "the workload '" + workload.kind().word() + "' cannot decide it"
                        : "the scenario asks for " + level + " instead");
    }

    private boolean isOfRegisters(CheckResult own) {
        return workload.kind().isOfRegisters() && own.verdict() != null;
    }

    private void add(String name, Supplier<CheckResult> check) {
        CheckResult result;
        try {
            result = check.get();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            result = CheckResult.unknown("it threw " + Thrown.text(e));
        }
        boolean isBroken = result.validity() == Validity.INVALID;
        if (isBroken && checks.stream().noneMatch(Checks::hasFailed)) {
            shown = result;
        }
        checks.add(Checks.of(name, mode, isBroken ? result.anomalies().get(0).description() : null, result.reason()));
    }

    private CheckResult writtenValues(CheckResult own) {
        WorkloadState state = stored.get();
        if (state == null) {
            return own.validity() == Validity.VALID ? own : CheckResult.unknown(Checks.NO_STATE);
        }
        List<Operation> reads = reads();
        for (Operation read : reads) {
            String key = read.key() == null ? null : String.valueOf(read.key());
            List<?> unwritten = state.unwritten(new Invocation(read.f(), key, read.argument(), mode), read.result());
            if (!unwritten.isEmpty()) {
                return unwritten(read, unwritten);
            }
        }
        return CheckResult.of(reads.size(), List.of());
    }

    private CheckResult unwritten(Operation read, List<?> unwritten) {
        Operation failed = FailedChanges.first(
                history, read, op -> op.argument() != null && op.argument().equals(unwritten.get(0)));
        return failed == null
                ? broken(
                        "unwritten-value", "The " + name(read) + " " + returned(unwritten) + ".", List.of(read.index()))
                : broken(
                        "unwritten-value",
                        "The " + name(read) + " returned " + ValueText.of(unwritten.get(0)) + ", although its "
                                + failed.f() + " by process " + failed.process() + " is recorded as failed.",
                        List.of(failed.index(), read.index()));
    }

    private static String returned(List<?> unwritten) {
        return "returned " + ValueText.of(unwritten.get(0)) + ", which no client wrote";
    }

    /**
     * Checks sequential consistency. It does not compose, so only a linearizable history proves it, but a single key
     * can refute it.
     */
    private CheckResult sequential(CheckResult own, CheckOptions options) {
        if (own.validity() == Validity.VALID && workload.kind().good(mode) == ModeResult.Word.LINEARIZABLE) {
            return own;
        }
        if (isOfRegisters(own)) {
            Sequential found = Consistency.measure(
                            mode, history.withReadsOf(mode), options, Objects.requireNonNull(own.verdict()))
                    .sequential();
            Evidence proof = found.evidence();
            return proof != null
                    ? broken(
                            "not-sequential",
                            "In key " + proof.key() + ", " + proof.sentence() + ".",
                            proof.operations())
                    : CheckResult.unknown(
                            found.answer() == Sequential.Answer.YES
                                    ? "Minos decides it only for each key alone, where it holds"
                                    : found.reason());
        }
        return stored.get() instanceof OrderedState state ? monotonicReads(state) : undecidable();
    }

    public static boolean decidesReadAfterWrite(Workload workload) {
        return workload.kind().isOfRegisters() || workload.kind().word().equals("set");
    }

    private CheckResult readAfterWrite(CheckResult own, CheckOptions options) {
        if (decidesReadAfterWrite(workload)) {
            return workload.kind().isOfRegisters()
                    ? ReadAfterWrite.ofRegisters(history, mode, options.timeout())
                    : ReadAfterWrite.ofSets(history, mode, options.timeout());
        }
        return own.validity() == Validity.VALID && workload.kind().good(mode) == ModeResult.Word.LINEARIZABLE
                ? own
                : undecidable();
    }

    private CheckResult monotonicReads(OrderedState state) {
        // A process has a connection to each node, and a store orders only the requests of one.
        Map<List<?>, Operation> latest = new HashMap<>();
        for (Operation read : reads()) {
            Operation earlier = latest.put(Arrays.asList(read.process(), read.node(), read.key()), read);
            if (earlier != null && state.goesBack(String.valueOf(read.key()), earlier.result(), read.result())) {
                return broken(
                        "not-sequential",
                        "The " + name(read) + " went back: "
                                + ValueText.difference(
                                        String.valueOf(read.key()),
                                        read.result(),
                                        "in it",
                                        earlier.result(),
                                        "in the read before")
                                + ".",
                        List.of(earlier.index(), read.index()));
            }
        }
        return CheckResult.unknown(
                "the workload '" + workload.kind().word() + "' shows only that no client's reads went back");
    }

    private List<Operation> reads() {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK && mode.equals(history.mode(i)))
                .mapToObj(history::operation)
                .toList();
    }

    private String name(Operation read) {
        return mode + " " + read.f() + (read.key() == null ? "" : " of " + read.key()) + " by process " + read.process()
                + (read.node() == null ? "" : " at " + read.node());
    }

    private CheckResult broken(String name, String sentence, List<Integer> operations) {
        return CheckResult.of(
                shown.operations(),
                List.of(Anomaly.of(name, sentence, new Anomaly.Evidence("the operations that prove it", operations))));
    }

    /**
     * Returns what is wrong with an unrecorded final read, as the rest of a sentence about it, or null if nothing is.
     * Every acknowledged write precedes such a read, so the writes that it lacks decide.
     */
    public static @Nullable String ofFinalRead(
            Workload workload, String mode, List<?> unwritten, List<Operation> lacks, long invokedNanos) {
        if (!unwritten.isEmpty()) {
            return returned(unwritten);
        }
        // For a mode that the scenario uses, the scenario's expectation decides whether it may lag.
        if (lacks.isEmpty() || workload.readModes().contains(mode)) {
            return null;
        }
        String missed = "missed the acknowledged " + ValueText.ofWrite(lacks.get(0));
        if (workload.guarantee(mode).impliesLinearizability()) {
            return missed + ", which violates linearizability";
        }
        if (workload.guarantee(mode) == Guarantee.READ_AFTER_WRITE) {
            return missed + ", which violates read-after-write";
        }
        Duration bound = workload.stalenessBound(mode);
        return bound != null && invokedNanos - lacks.get(0).completedNanos() > bound.toNanos()
                ? missed + ", which violates the staleness bound of " + Durations.text(bound)
                : null;
    }
}
