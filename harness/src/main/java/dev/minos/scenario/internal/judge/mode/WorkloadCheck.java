package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.txn.MalformedTransactionException;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Thrown;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls a workload's checker, for a run and for {@code minos check} alike. The code may come from any jar, so a crash,
 * a hang and a vacuous pass all become unknown. The class is thread-safe.
 */
public final class WorkloadCheck {
    /** A checker may overrun its timeout by the timeout itself plus this, for instance to minimise a counterexample. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private WorkloadCheck() {}

    /**
     * Returns the arguments for checking one mode. The checker's doubts are ignored, because a workload knows what it
     * recorded.
     */
    public static CheckContext context(Workload workload, String mode, CheckOptions options) {
        // The workload decides for itself whether anything was observed.
        CheckOptions known = options.ignoring(Doubt.Kind.ofReading()).ignoring(Doubt.Kind.NOTHING_OBSERVED);
        return new CheckContext(mode, workload.levels().get(mode), workload.guarantee(mode), workload.keys(), known);
    }

    /** Returns the checker's result, or unknown if the checker throws, hangs or passes vacuously. */
    public static CheckResult check(WorkloadKind kind, History history, CheckContext context) {
        return check(
                kind,
                history,
                context,
                context.options().timeout().multipliedBy(2).plus(GRACE));
    }

    static CheckResult check(WorkloadKind kind, History history, CheckContext context, Duration limit) {
        FutureTask<CheckResult> task = new FutureTask<>(() -> unlessVacuous(kind, history, context));
        Threads.start("check-" + context.mode(), task);
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return CheckResult.unknown(threw(kind, Objects.requireNonNullElse(e.getCause(), e)));
        } catch (TimeoutException e) {
            return CheckResult.unknown(checker(kind) + " did not finish within " + Durations.text(limit));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CheckResult.unknown("the check was interrupted");
        } finally {
            task.cancel(true);
        }
    }

    private static CheckResult unlessVacuous(WorkloadKind kind, History history, CheckContext context) {
        CheckResult result = kind.check(history, context);
        if (result == null) {
            return CheckResult.unknown(checker(kind) + " returned null");
        }
        String why = result.validity() == Validity.VALID ? kind.vacuity(history, context.mode()) : null;
        if (why == null) {
            return result;
        }
        Verdict verdict = result.verdict();
        return verdict == null
                ? CheckResult.unknown(why)
                : CheckResult.of(new Verdict.Unknown(why, verdict.keys(), verdict.nanos()));
    }

    /**
     * Returns why a run is inconclusive although no mode with an expectation is unknown. A mode without an expectation
     * may be vacuous or undecided, unless all modes of the run are.
     */
    public static List<String> untested(
            WorkloadKind kind, History history, List<ModeResult> modes, List<Window> windows) {
        try {
            return Stream.of(kind.untested(history, windows), nothingChecked(kind, history, modes))
                    .filter(Objects::nonNull)
                    .toList();
        } catch (RuntimeException | Error e) {
            return List.of(threw(kind, e));
        }
    }

    private static @Nullable String nothingChecked(WorkloadKind kind, History history, List<ModeResult> modes) {
        String why = null;
        for (ModeResult mode : modes) {
            why = kind.vacuity(history, mode.mode());
            if (why == null && mode.verdict() == ModeResult.Word.UNKNOWN) {
                why = mode.reason();
            }
            if (why == null || mode.expectation() != Expectation.ANY) {
                return null;
            }
        }
        return why;
    }

    /**
     * Returns why a history proves nothing about a mode, or null if it proves something or the workload's code throws.
     */
    public static @Nullable String vacuity(Workload workload, History history, String mode) {
        try {
            return workload.kind().vacuity(history, mode);
        } catch (RuntimeException | LinkageError e) {
            return null;
        }
    }

    /** Returns the workload's remark on a run, or an empty string if it has none. */
    public static String remark(WorkloadKind kind, History history) {
        try {
            return Objects.requireNonNullElse(kind.remark(history), "");
        } catch (RuntimeException | Error e) {
            return "The remark of the workload '" + kind.word() + "' threw " + Thrown.text(e) + ".";
        }
    }

    private static String threw(WorkloadKind kind, Throwable thrown) {
        if (thrown instanceof MalformedTransactionException) {
            return String.valueOf(thrown.getMessage());
        }
        return checker(kind) + " threw " + Thrown.text(thrown);
    }

    private static String checker(WorkloadKind kind) {
        return "the checker of the workload '" + kind.word() + "'";
    }
}
