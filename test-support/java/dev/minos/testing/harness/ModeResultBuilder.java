package dev.minos.testing.harness;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the result of a read mode. It has seven operations on one key, and no anomalies unless a test adds them. */
public final class ModeResultBuilder {
    private final String mode;
    private final ModeResult.Word verdict;
    private final Expectation expectation;
    private @Nullable String reason;
    private ModeResult.@Nullable StaleReads staleness;
    private List<Anomaly> anomalies = List.of();
    private Map<String, List<String>> details = Map.of();

    public ModeResultBuilder(String mode, ModeResult.Word verdict, Expectation expectation) {
        this.mode = mode;
        this.verdict = verdict;
        this.expectation = expectation;
    }

    public ModeResultBuilder reason(@Nullable String reason) {
        this.reason = reason;
        return this;
    }

    public ModeResultBuilder staleness(ModeResult.StaleReads staleness) {
        this.staleness = staleness;
        return this;
    }

    public ModeResultBuilder anomalies(List<Anomaly> anomalies) {
        this.anomalies = anomalies;
        return this;
    }

    public ModeResultBuilder details(Map<String, List<String>> details) {
        this.details = details;
        return this;
    }

    public ModeResult build() {
        boolean isLinearizability = verdict != ModeResult.Word.KEPT && expectation != Expectation.KEPT;
        return new ModeResult(
                mode,
                verdict,
                expectation,
                new ModeResult.Size(7, 1, 0, 0, "zones"),
                reason,
                List.of(),
                staleness,
                null,
                anomalies,
                details,
                Map.of(),
                new ModeResult.Subject(mode + " reads", "", null, isLinearizability, false),
                null,
                List.of());
    }
}
