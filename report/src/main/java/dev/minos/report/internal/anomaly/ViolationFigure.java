package dev.minos.report.internal.anomaly;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.StoredText;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One anomaly: its name and description, its evidence, and its operations as a picture and as a table.
 *
 * @param operations those of the violation that the history has, in the order of their invocations
 * @param groups the group of each operation, by its index
 */
public record ViolationFigure(Run run, Violation violation, List<Operation> operations, Map<Integer, Integer> groups) {
    /** A picture of more operations explains nothing. */
    static final int MAX_DRAWN = 40;

    private static final int MAX_EVIDENCE = 200;
    private static final int MAX_INDEXES = 12;

    Markup markup(String title) {

        return Markup.of(
                """
                <figure class="why-figure"><figcaption><p class="sentence">{}</p></figcaption>
                {}{}{}</figure>
                """,
                caption(violation),
                CycleGraph.of(violation, operations, title),
                evidence(),
                operations.isEmpty()
                        ? Markup.when(
                                !violation.operations().isEmpty(),
                                Markup.of("<p>Its operations are not in the history.</p>"))
                        : drawing(title, culprit()));
    }

    /** Returns the index of the operation that a counterexample turns on: by its role, or else the last read; -1 if there is none. */
    private int culprit() {
        Set<Counterexample.Role> roles = Set.of(Counterexample.Role.STALE_OBSERVATION, Counterexample.Role.CULPRIT);
        return operations.stream()
                .filter(op -> roles.contains(violation.roleOf(op.index()).type()))
                .findFirst()
                .or(() -> operations.stream()
                        .filter(op -> violation.isCounterexample() && OperationText.reads(op))
                        .reduce((earlier, later) -> later))
                .map(Operation::index)
                .orElse(-1);
    }

    /** Returns the name of the anomaly and what happened. */
    public static Markup caption(Violation violation) {
        String sentence = StoredText.sentence(violation.sentence(), 900);
        return Markup.of(
                "{}<bdi>{}</bdi>",
                Markup.when(
                        !violation.name().isEmpty(),
                        Markup.of("<b class=\"anomaly\">{}</b> ", Formats.visible(violation.name(), 60))),
                sentence.isEmpty() || sentence.endsWith(".") ? sentence : sentence + ".");
    }

    private Markup evidence() {
        List<Anomaly.Evidence> facts = violation.evidence();
        List<Markup> items = new ArrayList<>();
        facts.stream()
                .limit(MAX_EVIDENCE)
                .forEach(fact -> items.add(Markup.of(
                        "<li><bdi>{}</bdi> <small>{}</small></li>",
                        StoredText.sentence(fact.text(), 2000),
                        indexes(fact))));
        if (facts.size() > MAX_EVIDENCE) {
            items.add(Markup.of("<li>and {} more</li>", Formats.count(facts.size() - MAX_EVIDENCE)));
        }
        return Markup.when(!items.isEmpty(), Markup.of("<ol class=\"facts-of-anomaly\">{}</ol>", items));
    }

    private static String indexes(Anomaly.Evidence fact) {
        List<Integer> indexes = fact.operations();
        String edge = fact.edge();
        if (edge != null && indexes.size() == 2) {
            return "#" + indexes.get(0) + " –" + Formats.visible(edge, 20) + "→ #" + indexes.get(1);
        }
        return indexes.stream()
                .limit(MAX_INDEXES)
                .map(index -> "#" + index)
                .collect(Collectors.joining(", ", "", indexes.size() > MAX_INDEXES ? ", …" : ""));
    }

    private Markup drawing(String title, int culprit) {
        List<Operation> shown =
                operations.stream().filter(op -> violation.shows(op.index())).toList();
        List<Operation> drawn = excerpt(shown.isEmpty() ? operations : shown, culprit, MAX_DRAWN);
        int folded = operations.size() - shown.size();
        return Markup.of(
                "{}{}{}{}",
                Markup.when(folded > 0, Markup.of("<p class=\"hint\">{}.</p>", Phrases.folded(folded))),
                new ViolationPicture(scene(drawn, culprit), violation).svg(title),
                Markup.when(
                        drawn.size() < shown.size(),
                        Markup.of(
                                "<p class=\"hint\">The picture shows {} of the {}.</p>",
                                drawn.size(),
                                Formats.count(operations.size(), "operation"))),
                new OperationTable(excerpt(operations, culprit, OperationTable.MAX_ROWS), violation)
                        .markup(operations.size()));
    }

    /** Returns at most {@code limit} operations: the first ones, or those that lead up to the culprit. */
    private static List<Operation> excerpt(List<Operation> operations, int culprit, int limit) {
        int afterCulprit = operations.stream().map(Operation::index).toList().indexOf(culprit) + 1;
        int end = Math.min(operations.size(), Math.max(limit, afterCulprit));
        return operations.subList(Math.max(0, end - limit), end);
    }

    private ViolationPicture.Scene scene(List<Operation> drawn, int culprit) {
        long from = drawn.get(0).invokedNanos();
        long to = drawn.stream()
                .mapToLong(op -> Math.max(op.invokedNanos(), op.completedNanos()))
                .max()
                .orElse(from);
        List<FaultSpan> faults = run.faults().stream()
                .filter(f -> f.wasActive() && f.fromNanos() <= to && f.toNanos() >= from)
                .limit(4)
                .toList();
        return new ViolationPicture.Scene(
                drawn,
                culprit,
                faults,
                run.tracks().stream()
                        .filter(track -> !track.spans().isEmpty())
                        .limit(9)
                        .toList(),
                groups);
    }
}
