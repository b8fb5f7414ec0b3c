package dev.minos.scenario;

import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.scenario.internal.shrink.Sought;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The criterion for a run to fail like another one: a violation in one of the same read modes, or, where no read was at
 * fault, another failure (a node crashed, replicas differ).
 *
 * @param modes the read modes of which one must be violated again; empty for any other failure
 */
public record SoughtFailure(Set<String> modes) {
    public SoughtFailure {
        modes = Set.copyOf(modes);
    }

    /**
     * The failure of a recorded run; a violation that the scenario expects counts only if there is no other failure.
     * Null if there is none.
     */
    public static @Nullable SoughtFailure of(RunDirectory run, Scenario scenario) throws IOException {
        RunVerdict verdict = new RecordedRun(run.path()).verdict();
        Set<String> violated = new TreeSet<>();
        Set<String> unexpected = new TreeSet<>();
        for (ModeResult mode : verdict.modes()) {
            if (mode.verdict() == ModeResult.Word.VIOLATED) {
                violated.add(mode.mode());
                if (scenario.expected(mode.mode()).isStrict()) {
                    unexpected.add(mode.mode());
                }
            }
        }
        if (!unexpected.isEmpty()) {
            return new SoughtFailure(unexpected);
        }
        if (verdict.conclusion() == Conclusion.VIOLATED && verdict.cause() != Cause.VIOLATION_NOT_SHOWN) {
            return new SoughtFailure(Set.of());
        }
        return violated.isEmpty() ? null : new SoughtFailure(violated);
    }

    /** As the shrinking takes it. */
    Sought sought() {
        return new Sought(modes, !modes.isEmpty(), null, result -> isIn(result.modes(), result.conclusion()));
    }

    boolean isIn(Collection<ModeResult> results, Conclusion conclusion) {
        return modes.isEmpty()
                ? conclusion == Conclusion.VIOLATED
                : results.stream()
                        .anyMatch(result ->
                                modes.contains(result.mode()) && result.verdict() == ModeResult.Word.VIOLATED);
    }

    /** A description, such as {@code a violation by consistent reads}. */
    public String text() {
        return modes.isEmpty()
                ? "any failure"
                : "a violation in " + String.join(" or ", new TreeSet<>(modes)) + " reads";
    }
}
