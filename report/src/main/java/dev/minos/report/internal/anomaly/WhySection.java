package dev.minos.report.internal.anomaly;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Why a mode was convicted: each violation in words, as a picture and as a table. */
public final class WhySection {
    /** Violations of one mode that are drawn, unless more have different names; the others are listed. */
    private static final int PICTURES = 4;

    private static final int MAX_PICTURES = 8;
    private static final int MAX_LISTED = 200;

    private final Run run;
    private final Map<Integer, Integer> groups = new HashMap<>();
    private final Map<Integer, Operation> operations;

    public WhySection(Run run) {
        this.run = run;
        operations = find();
    }

    /** Returns the first violation of each name, then the earliest others. */
    private List<Violation> drawn(ModeResult mode) {
        Map<String, Violation> firstOfName = new LinkedHashMap<>();
        violations(run, mode).forEach(violation -> firstOfName.putIfAbsent(violation.name(), violation));
        return Stream.concat(firstOfName.values().stream(), violations(run, mode).stream())
                .distinct()
                .limit(Math.min(MAX_PICTURES, Math.max(PICTURES, firstOfName.size())))
                .toList();
    }

    /**
     * Returns the operations that any drawn violation names, by the index of their invocation. It also records their
     * groups.
     */
    private Map<Integer, Operation> find() {
        Set<Integer> wanted = new HashSet<>();
        run.verdicts().forEach(mode -> drawn(mode).forEach(violation -> wanted.addAll(violation.operations())));
        Map<Integer, Operation> found = new HashMap<>();
        if (wanted.isEmpty()) {
            return found;
        }
        History history = run.history();
        OperationGroups all = run.directory() == null ? OperationGroups.byFunction(history) : OperationGroups.of(run);
        for (int i = 0; i < history.size() && found.size() < wanted.size(); i++) {
            int index = history.index(i);
            if (wanted.contains(index)) {
                found.put(index, run.timing().shown(history.operation(i)));
                groups.put(index, all.of(i));
            }
        }
        return found;
    }

    /** Returns the operations of the drawn violations, whose messages and log lines a page keeps before others. */
    public List<Operation> cited() {
        return run.verdicts().stream()
                .sorted(Comparator.comparing(mode -> status(run, mode)))
                .flatMap(mode -> drawn(mode).stream())
                .flatMap(violation ->
                        violation.operations().stream().filter(violation::shows).limit(OperationTable.MAX_ROWS))
                .distinct()
                .map(operations::get)
                .filter(Objects::nonNull)
                .toList();
    }

    public Markup markup() {
        List<Markup> parts = new ArrayList<>();
        run.verdicts().stream()
                .filter(mode -> mode.verdict() == ModeResult.Word.VIOLATED)
                .sorted(Comparator.comparing(mode -> status(run, mode)))
                .forEach(mode -> parts.add(mode(mode)));
        return parts.isEmpty()
                ? Markup.NONE
                : Markup.of("<section class=\"why\"><h3>Anomalies</h3>{}</section>", parts);
    }

    /**
     * Returns the anomaly that the terminal draws too: a result lists its most telling one first. There must be one.
     */
    public Markup mostTelling(ModeResult mode) {
        return figure(mode, drawn(mode).get(0));
    }

    /**
     * Returns the status of a mode's violations. Lost writes fail a mode that allows anything, but do not make its
     * stale reads unexpected.
     */
    public static ModeStatus.Kind status(Run run, ModeResult mode) {
        boolean isAllowed = ModeStatus.Kind.ofViolation(mode) == ModeStatus.Kind.ALLOWED;
        return isAllowed && losses(run, mode).isEmpty()
                ? ModeStatus.Kind.ALLOWED
                : run.judgement().status(mode).kind();
    }

    /** Returns the anomaly that the section shows first. */
    public static Optional<Violation> first(Run run) {
        return run.verdicts().stream()
                .filter(mode -> mode.verdict() == ModeResult.Word.VIOLATED)
                .sorted(Comparator.comparing(mode -> status(run, mode)))
                .flatMap(mode -> violations(run, mode).stream())
                .findFirst();
    }

    private static List<Violation> violations(Run run, ModeResult mode) {
        List<Violation> losses = losses(run, mode);
        boolean isAllowed = ModeStatus.Kind.ofViolation(mode) == ModeStatus.Kind.ALLOWED;
        return isAllowed && !losses.isEmpty() ? losses : Violation.of(mode);
    }

    private static List<Violation> losses(Run run, ModeResult mode) {
        List<LostWrites.Key> lost = run.judgement().recorded().lostWrites().keys();
        return Violation.of(mode).stream()
                .filter(one -> lost.stream().anyMatch(key -> !Collections.disjoint(key.operations(), one.operations())))
                .toList();
    }

    private Markup mode(ModeResult mode) {
        List<Violation> drawn = drawn(mode);
        List<Markup> figures = new ArrayList<>();
        List<Markup> repeats = new ArrayList<>();
        Set<String> names = new HashSet<>();
        drawn.forEach(violation -> (names.add(violation.name()) ? figures : repeats).add(figure(mode, violation)));
        if (!repeats.isEmpty()) {
            figures.add(Markup.of(
                    "<details><summary>{}</summary>{}</details>",
                    Formats.count(repeats.size(), "similar picture"),
                    repeats));
        }
        figures.add(drawn.isEmpty() ? Markup.of("<p>The verdict names no operations.</p>") : others(mode, drawn));
        if (mode.mode().isEmpty()) {
            return Markup.of("{}", figures);
        }
        Markup name = Markup.of(
                "<code>{}</code>{}",
                Formats.visible(mode.mode(), 40),
                mode.subject().linearizability() ? " reads" : "");
        return switch (status(run, mode)) {
            case ALLOWED ->
                Markup.of(
                        "<details class=\"allowed benign\"><summary>{}: allowed violations</summary>{}</details>",
                        name,
                        figures);
            case EXPECTED -> Markup.of("<div class=\"benign\"><h4>{}: expected violations</h4>{}</div>", name, figures);
            default -> Markup.of("<h4>{}: unexpected violations</h4>{}", name, figures);
        };
    }

    /**
     * Returns a list of the violations that are not drawn. The verdict may count more violated keys than it explains.
     */
    private Markup others(ModeResult mode, List<Violation> drawn) {
        List<Markup> listed = violations(run, mode).stream()
                .filter(violation -> !drawn.contains(violation))
                .limit(MAX_LISTED)
                .map(violation -> Markup.of("<li>{}</li>", ViolationFigure.caption(violation)))
                .toList();
        long found = Math.max(
                AnomalyText.total(mode.anomalies(), mode.details()),
                violations(run, mode).size());
        long more = Math.max(mode.size().violatedKeys(), found) - drawn.size();
        return Markup.when(
                !listed.isEmpty(),
                Markup.of(
                        "<details class=\"more\"><summary>{}{}</summary><ul>{}</ul></details>",
                        Formats.count(more, "more violation"),
                        more > listed.size() ? " (" + listed.size() + " listed)" : "",
                        listed));
    }

    private Markup figure(ModeResult mode, Violation violation) {
        List<Operation> its = violation.operations().stream()
                .distinct()
                .map(operations::get)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt(Operation::invoked))
                .toList();
        String title = (violation.name().isEmpty() ? "Violation" : Formats.visible(violation.name(), 60))
                + (mode.mode().isEmpty() ? "" : " in " + Formats.visible(mode.mode(), 40));
        return new ViolationFigure(run, violation, its, groups).markup(title);
    }
}
