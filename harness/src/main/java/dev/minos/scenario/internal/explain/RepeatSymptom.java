package dev.minos.scenario.internal.explain;

import dev.minos.checker.Anomaly;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.describe.promise.ExactlyOncePromise;
import dev.minos.scenario.internal.describe.state.Copy;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells the sends of a repeated write, and the operations that show their effect. */
final class RepeatSymptom {
    static final Map<String, String> TITLES = Map.of(
            ExactlyOncePromise.APPLIED_TWICE, "a write is applied twice",
            ExactlyOncePromise.ANOTHER_RESULT, "a repeated write returns another result");

    private static final int MOST_SENDS = 4;

    private RepeatSymptom() {}

    static Symptom of(RecordedRun run, Anomaly anomaly) throws IOException {
        History history = ViolationText.history(run);
        Operation write = AnomalyText.cited(history, anomaly.evidence().get(0).operations())
                .get(0);
        List<Operation> cited = AnomalyText.cited(history, anomaly.operations());
        OperationLines told = OperationLines.of(run);
        List<Line> lines = new ArrayList<>();
        cited.stream().filter(other -> !other.equals(write)).forEach(other -> lines.add(told.of(other, "")));
        long endNanos = lines.stream().mapToLong(Line::nanos).max().orElse(write.completedNanos());
        Map<String, List<Copy>> all = Copy.in(history);
        List<Copy> copies = all.getOrDefault(String.valueOf(write.argument()), List.of()).stream()
                .filter(copy -> copy.sentNanos() < endNanos)
                .toList();
        for (int i = 0; i < copies.size(); i++) {
            String when = i == 0 ? "" : copies.get(i).during() == write.index() ? " again" : " late";
            if (i == 0 || i > copies.size() - MOST_SENDS) {
                lines.add(line(OperationLines.what(write) + " is sent" + when, copies.get(i)));
            }
        }
        all.values().stream()
                .flatMap(List::stream)
                .filter(copy -> copy.during() == write.index() && !copy.value().equals(write.argument()))
                .forEach(copy -> lines.add(line("the client's earlier write is sent late", copy)));
        return new Symptom(
                Objects.requireNonNull(TITLES.get(anomaly.name())),
                anomaly.description(),
                write.invokedNanos(),
                lines,
                List.of());
    }

    private static Line line(String subject, Copy copy) {
        String response = switch (copy.response()) {
            case Copy.OK -> "acknowledged" + (copy.version() < 0 ? "" : " as version " + copy.version());
            case Copy.UNKNOWN -> "no decision";
            case Copy.REFUSED -> "refused";
            default -> "a mismatch";
        };
        return new Line(
                copy.sentNanos(),
                subject + " to " + copy.node() + ": " + response + " after "
                        + Phrases.duration(copy.endedNanos() - copy.sentNanos()));
    }
}
