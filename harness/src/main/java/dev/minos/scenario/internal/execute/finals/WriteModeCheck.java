package dev.minos.scenario.internal.execute.finals;

import dev.minos.history.History;
import dev.minos.history.Recorder;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.finals.ReadBack.Scope;
import dev.minos.scenario.internal.judge.failure.StoreFailures;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.system.internal.spi.WriteModes;
import java.util.List;
import java.util.function.Function;

/** Counts what a write mode has lost. Its reads go into that mode's own history. */
public record WriteModeCheck(
        WriteModes.Mode mode, WorkloadState state, long acknowledged, Recorder recorder, ClientLog log) {
    private static final String OTHER_SYMPTOM = "violation in %s of the write mode '%s'";
    private static final String LINEARIZABILITY_SYMPTOM = "linearizability " + OTHER_SYMPTOM;

    /** Returns the result of a run that cannot read its writes back. */
    WriteModeResult unchecked() {
        return new WriteModeResult(mode.name(), mode.durable(), acknowledged, 0, List.of());
    }

    /** Reads the acknowledged writes back, the durable ones at every node. */
    Results check(Scenario scenario, ClientContext context) throws InterruptedException {
        ReadBack.Result read = new ReadBack(context, state, mode.durable() ? Scope.EVERY_NODE : Scope.ANY_NODE, log)
                .run(ReadBack.READING.plus(context.state().elapsed()));
        long undecided = read.undecided().stream()
                .mapToLong(key -> state.lacks(key, null).size())
                .sum();
        WriteModeResult result = new WriteModeResult(
                mode.name(),
                mode.durable(),
                acknowledged,
                acknowledged - undecided,
                read.lost().keys());
        Results counted = Results.of(new LostWrites(List.of(), List.of(result)));
        if (!mode.durable() || !read.lost().isEmpty()) {
            return counted.and(violations(context, any -> Expectation.VIOLATION));
        }
        FinalReads reads = new FinalReads(context, log);
        reads.readAbsent(state);
        return counted.and(reads.ofNodes(read)).and(violations(context, scenario::expected));
    }

    /**
     * Returns the first violation in the reads of a mode's history. Where the mode's writes may be lost, only an
     * unwritten value is a violation.
     */
    private Results violations(ClientContext context, Function<String, Expectation> expected) {
        History history = recorder.snapshot();
        Judge judge = new Judge(context.workload(), Judge.OPTIONS, null);
        List<Note> found = history.modes().stream()
                .map(read -> judge.check(history, read, expected.apply(read)).result())
                .filter(result -> result.expectation() == Expectation.VIOLATION
                        ? result.claims().stream()
                                .anyMatch(claim ->
                                        Checks.hasFailed(claim) && claim.name().equals(Checks.WRITTEN_VALUES))
                        : result.verdict() == ModeResult.Word.VIOLATED && !result.met())
                .limit(1)
                .map(this::failure)
                .toList();
        return Results.of(Checks.OTHER_READS, found);
    }

    private Note failure(ModeResult result) {
        boolean isStrict = result.expectation() == Expectation.LINEARIZABLE;
        String reads = result.subject().title();
        String anomaly = result.anomalies()
                .get(0)
                .description()
                .replaceFirst("^The ", "the ")
                .replaceFirst("\\.$", "");
        String sentence = (isStrict ? "linearizability " : "") + "violation in " + reads + " of the write mode '"
                + mode.name() + "': " + anomaly;
        String symptom = (isStrict ? LINEARIZABILITY_SYMPTOM : OTHER_SYMPTOM).formatted(reads, mode.name());
        return Effect.STORE_FAILED.of(sentence).withSymptom(StoreFailures.symptom(symptom));
    }
}
