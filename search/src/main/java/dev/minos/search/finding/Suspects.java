package dev.minos.search.finding;

import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Episodes that are no findings, but may hide one: those with a warning, and those in which a failure could not be judged. The
 * first few of each kind are kept, and the rest are counted. It belongs to one thread.
 */
public final class Suspects {
    private static final int MAX_KEPT = 3;
    private static final int MAX_WARNINGS = 5;
    private static final Set<Clause.Kind> KINDS =
            EnumSet.of(Clause.Kind.NO_RECOVERY, Clause.Kind.DIVERGED, Clause.Kind.STALL, Clause.Kind.OUTSIDE_FILES);

    private final List<String> lines = new ArrayList<>();
    private final Set<String> warned = new HashSet<>();
    private final Map<Clause.Kind, Integer> counts = new EnumMap<>(Clause.Kind.class);

    static Optional<Clause> suspicion(List<Clause> untested) {
        return untested.stream().filter(clause -> KINDS.contains(clause.kind())).findFirst();
    }

    /** Moves the run to {@code target} if a possible failure is among what it left untested. */
    public void consider(List<Clause> untested, Path run, Path target) throws IOException {
        Clause doubt = suspicion(untested).orElse(null);
        if (doubt != null && counts.merge(doubt.kind(), 1, Integer::sum) <= MAX_KEPT) {
            Files.move(run, target);
            lines.add("  " + target.getFileName() + " has no verdict, and is kept: "
                    + AnomalyText.plain(doubt.sentence()) + ".");
            lines.add("    " + ReplayLine.of(new RunDirectory(target).scenario(), target));
        }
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
                told.accept("warning  episode " + number + ": " + AnomalyText.plain(warning));
            }
        }
    }

    /** Returns the lines to print at the end of the search. */
    public List<String> lines() {
        List<String> all = new ArrayList<>(lines);
        counts.forEach((kind, count) -> {
            if (count > MAX_KEPT) {
                all.add("  Of " + count + " episodes without a verdict for the reason '" + kind.text()
                        + "', only the first " + MAX_KEPT + " are kept.");
            }
        });
        return all;
    }
}
