package dev.minos.search.finding;

import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one run shows of one failure, as a finding keeps it. Its texts have no secrets.
 *
 * @param sentence the run's verdict, which may also name other failures
 * @param counterexample the anomalies of the failure's mode
 */
record Evidence(
        Entry.Account account,
        String title,
        String sentence,
        List<String> counterexample,
        List<String> story,
        List<String> trace) {
    /** Returns the evidence of a run whose files cannot be read. */
    static Evidence of(FailureKind kind, String sentence, Secrets secrets) {
        return new Evidence(
                new Entry.Account("", secrets.masked(sentence)),
                kind.description(),
                secrets.masked(sentence),
                List.of(),
                List.of(),
                kind.trace());
    }

    /** @param modes the run's results, which have pictures of their counterexamples only while they are in memory */
    static Evidence of(FailureKind sought, RecordedRun run, List<ModeResult> modes, Secrets secrets)
            throws IOException {
        FailureKind kind = FailureKind.shownBy(run).stream()
                .filter(shown -> sought.recursIn(List.of(shown)))
                .findFirst()
                .orElse(sought);
        Story story = Story.of(run, kind);
        Stream<String> counterexample =
                modes.stream().filter(kind::isShownFirstIn).flatMap(mode -> ViolationText.lines(mode, run).stream());
        return new Evidence(
                new Entry.Account(story.expected(), secrets.masked(story.summary())),
                secrets.masked(story.title()),
                secrets.masked(run.verdict().sentence()),
                counterexample.map(secrets::masked).toList(),
                story.text().stream().map(secrets::masked).toList(),
                kind.trace());
    }
}
