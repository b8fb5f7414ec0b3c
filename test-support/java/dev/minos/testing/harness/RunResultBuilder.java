package dev.minos.testing.harness;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Builds the result of a run. Unless a test says otherwise, it ended as expected on a fresh cluster, without faults. */
public final class RunResultBuilder {
    private final Scenario scenario;
    private final Path directory;
    private Conclusion conclusion = Conclusion.EXPECTED;
    private Cause cause = Cause.NONE;
    private String sentence = "";
    private long operations;
    private List<ModeResult> modes = List.of();
    private List<Window> windows = List.of();
    private Notes notes = Notes.NONE;
    private Duration took = Duration.ZERO;
    private List<String> earlierScenarios = List.of();

    public RunResultBuilder(Scenario scenario, Path directory) {
        this.scenario = scenario;
        this.directory = directory;
    }

    public RunResultBuilder ended(Conclusion conclusion, Cause cause, String sentence) {
        this.conclusion = conclusion;
        this.cause = cause;
        this.sentence = sentence;
        return this;
    }

    public RunResultBuilder operations(long operations) {
        this.operations = operations;
        return this;
    }

    public RunResultBuilder modes(List<ModeResult> modes) {
        this.modes = modes;
        return this;
    }

    public RunResultBuilder windows(List<Window> windows) {
        this.windows = windows;
        return this;
    }

    public RunResultBuilder notes(Notes notes) {
        this.notes = notes;
        return this;
    }

    public RunResultBuilder took(Duration took) {
        this.took = took;
        return this;
    }

    public RunResultBuilder earlierScenarios(List<String> earlierScenarios) {
        this.earlierScenarios = earlierScenarios;
        return this;
    }

    public RunResult build() {
        RunConditions conditions = new RunConditions(null, earlierScenarios, Map.of(), Reached.NONE);
        RunRecord recorded =
                new RunRecord(notes, LostWrites.NONE, OnlineResult.NONE, operations, windows, List.of(), conditions);
        return new RunResult(
                scenario,
                directory,
                took,
                new RunVerdict(conclusion, cause, sentence, modes, recorded),
                Availability.NONE);
    }
}
