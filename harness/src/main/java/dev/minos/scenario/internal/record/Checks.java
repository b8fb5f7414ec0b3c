package dev.minos.scenario.internal.record;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Check;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.internal.record.Note.Effect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The names of a run's checks, and the one rule for how a check ends. */
public final class Checks {
    public static final String CONSISTENCY = "consistency";
    public static final String WRITTEN_VALUES = "written-values";
    public static final String STALENESS_BOUND = "staleness-bound";
    public static final String CRASHES = "no-crash";
    public static final String LIVENESS = "liveness";
    public static final String FINAL_WRITES = "final-writes";
    public static final String FINAL_READS = "final-reads";
    public static final String CONVERGENCE = "convergence";
    public static final String DURABILITY = "durability";
    public static final String OTHER_READS = "other-reads";

    public static final String NO_STATE = "the workload does not describe its state";

    private Checks() {}

    /**
     * Returns the outcome of a check. A failure counts even if the check was incomplete, and a check passes only if
     * nothing stood in its way.
     */
    public static Check of(String name, String mode, @Nullable String failure, @Nullable String obstacle) {
        return failure != null
                ? new Check(name, mode, Check.Status.FAILED, failure)
                : obstacle != null
                        ? new Check(name, mode, Check.Status.NOT_MADE, obstacle)
                        : new Check(name, mode, Check.Status.PASSED, "");
    }

    public static Note note(Check check) {
        Effect effect = switch (check.status()) {
            case PASSED -> Effect.CHECK_PASSED;
            case NOT_MADE -> Effect.CHECK_NOT_MADE;
            case FAILED -> Effect.CHECK_FAILED;
        };
        return effect.of(check.reason()).about(check.name(), check.mode());
    }

    public static boolean hasFailed(Check check) {
        return check.status() == Check.Status.FAILED;
    }

    /** Returns the checks of one mode. A violation that the scenario allows is still a failed check. */
    public static List<Check> of(ModeResult mode) {
        String anomaly =
                mode.anomalies().stream().map(Anomaly::description).findFirst().orElse("");
        String note = mode.expectation().isStrict() || !mode.met()
                ? ""
                : mode.expectation() == Expectation.ANY ? "Allowed by the scenario. " : "Expected by the scenario. ";
        List<Check> checks = new ArrayList<>();
        checks.add(of(
                CONSISTENCY,
                mode.mode(),
                mode.verdict() == ModeResult.Word.VIOLATED ? note + anomaly : null,
                mode.verdict().isGood() ? null : String.valueOf(mode.reason())));
        StalenessBound bound = mode.bound();
        if (bound != null) {
            checks.add(of(
                    STALENESS_BOUND,
                    mode.mode(),
                    mode.violatesBound() ? bound.text() : null,
                    bound.status() == StalenessBound.Status.HOLDS ? null : String.valueOf(bound.reason())));
        }
        checks.addAll(mode.claims());
        return checks;
    }
}
