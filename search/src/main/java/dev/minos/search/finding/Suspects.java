package dev.minos.search.finding;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Episodes that are no findings, but may hide one: those with a warning, and those without a verdict. It belongs to one
 * thread.
 */
public final class Suspects {
    private static final int MAX_KEPT = 10;
    private static final int MAX_WARNINGS = 5;
    private static final Set<Clause.Kind> KINDS =
            EnumSet.of(Clause.Kind.NO_RECOVERY, Clause.Kind.DIVERGED, Clause.Kind.STALL, Clause.Kind.OUTSIDE_FILES);

    private final Set<String> kept = new HashSet<>();
    private final Set<String> warned = new HashSet<>();

    static Optional<Clause> suspicion(List<Clause> untested) {
        return untested.stream().filter(clause -> KINDS.contains(clause.kind())).findFirst();
    }

    /** Moves a run without a verdict to {@code target}, if it is the first with its kind of reason. */
    public Optional<Entry.Undecided> keep(String reason, Path run, Path target) throws IOException {
        if (kept.size() >= MAX_KEPT || !kept.add(Reasons.kindOf(reason))) {
            return Optional.empty();
        }
        new RunDirectory(run).forgetData();
        Files.move(run, target);
        String error = commonestError(new RecordedRun(target).history());
        return Optional.of(new Entry.Undecided(target.getFileName().toString(), reason, error));
    }

    private static String commonestError(History history) {
        Map<String, List<String>> byKind = IntStream.range(0, history.size())
                .filter(row -> history.outcome(row) != Outcome.OK)
                .boxed()
                .flatMap(row -> Stream.ofNullable(history.error(row)))
                .collect(Collectors.groupingBy(error -> error.replaceAll("\\d{4,}", "")));
        return byKind.values().stream()
                .max(Comparator.comparing(List::size))
                .map(alike -> alike.size() + " of " + history.size() + " requests: " + AnomalyText.plain(alike.get(0)))
                .orElse("");
    }

    /** Tells the warnings that differ in more than their numbers. */
    public void warn(long number, RunResult result, Consumer<String> told) {
        Stream<String> ofModes = result.modes().stream()
                .flatMap(mode -> mode.details().getOrDefault(Judge.WARNINGS, List.of()).stream());
        Stream<String> ofNodes = result.verdict().notes().reasons().stream()
                .filter(reason ->
                        reason.kind() == Clause.Kind.OUTSIDE_FILES || reason.kind() == Clause.Kind.PROCESS_DIED)
                .map(Note::sentence);
        for (String warning : Stream.concat(ofModes, ofNodes).toList()) {
            if (warned.size() < MAX_WARNINGS && warned.add(warning.replaceAll("-?\\d+", ""))) {
                told.accept("warning: episode " + number + ": " + AnomalyText.plain(warning));
            }
        }
    }
}
