package dev.minos.scenario.internal.judge.verdict;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.checker.Anomaly;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verdict of a run or of a history, with what it was derived from. {@link Verdicts#of} creates it. */
public record RunVerdict(
        Conclusion conclusion, Cause cause, String sentence, List<ModeResult> modes, RunRecord recorded) {
    public RunVerdict {
        modes = List.copyOf(modes);
    }

    public Notes notes() {
        return recorded.notes();
    }

    public RunConditions conditions() {
        return recorded.conditions();
    }

    public @Nullable ModeResult mode(String name) {
        return modes.stream()
                .filter(mode -> mode.mode().equals(name))
                .findFirst()
                .orElse(null);
    }

    public ModeStatus status(ModeResult mode) {
        return ModeStatus.of(mode, lostWrites() > 0, conclusion);
    }

    /** Returns the warnings of the modes' checks, a sentence each. */
    public List<String> warnings() {
        return Verdicts.warnings(modes);
    }

    /**
     * Returns the checks of each mode, and then those of the run. Releases before 0.5.0 recorded no checks of the run.
     */
    public List<Check> checks() {
        return Stream.concat(modes.stream().flatMap(mode -> Checks.of(mode).stream()), notes().checks().stream())
                .toList();
    }

    /** Returns the anomaly that the verdict's sentence describes, if it begins with one. */
    public Optional<Anomaly> quotedAnomaly() {
        return conclusion == Conclusion.FAILED
                ? Optional.empty()
                : Verdicts.leading(modes, notes())
                        .flatMap(mode -> mode.anomalies().stream().findFirst());
    }

    public boolean has(Clause.Kind kind) {
        return notes().has(kind);
    }

    /** Returns whether the run is inconclusive, but might have been decided on an idle machine. */
    public boolean isUnknownFromOverload() {
        return cause == Cause.INCONCLUSIVE && has(Clause.Kind.OVERLOADED);
    }

    /** Returns whether the store failed the run. An expected violation that is missing is not the store's failure. */
    public boolean isStoreFailure() {
        return conclusion == Conclusion.VIOLATED && cause != Cause.VIOLATION_NOT_SHOWN;
    }

    public long lostWrites() {
        return recorded.lostWrites().count();
    }

    /** Adds the field {@code writeModes} if the run has any. */
    public void writeModes(ObjectNode json) {
        for (WriteModeResult mode : recorded.lostWrites().modes()) {
            ArrayNode keys = json.withObjectProperty("writeModes")
                    .putObject(mode.mode())
                    .put("guarantee", mode.guarantee())
                    .put("acknowledged", mode.acknowledged())
                    .put("checked", mode.checked())
                    .put("lost", mode.lost())
                    .putArray("keys");
            mode.keys().forEach(key -> keys.add(RunFiles.fields(key)));
        }
    }

    /** Adds the field {@code stalenessBound} if the mode has one. */
    public static void writeBound(ObjectNode json, ModeResult mode) {
        StalenessBound bound = mode.bound();
        if (bound != null) {
            json.putObject("stalenessBound")
                    .put("millis", bound.limit().toNanos() / 1e6)
                    .put("status", bound.status().text())
                    .put("reason", bound.reason());
        }
    }

    /** Returns the conclusion in words. */
    public String outcome() {
        return cause == Cause.VIOLATION_NOT_SHOWN ? "expected violation not found" : outcome(conclusion);
    }

    public static String outcome(Conclusion conclusion) {
        return switch (conclusion) {
            case EXPECTED -> "as expected";
            case UNKNOWN -> "unknown";
            case FAILED -> "testbed failed";
            case VIOLATED -> "violated";
        };
    }

    public RunVerdict saying(Conclusion otherConclusion, Cause otherCause, String otherSentence) {
        return new RunVerdict(otherConclusion, otherCause, otherSentence, modes, recorded);
    }
}
