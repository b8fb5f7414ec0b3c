package dev.minos.search.internal.finding;

import dev.minos.scenario.Clause;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.result.AnomalyText;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Episodes that are no findings, but may hide one: those with a warning, and those whose cluster did not recover on an
 * overloaded machine. The first few are reported. It belongs to one thread.
 */
public final class Suspects {
    private static final int MAX_KEPT = 3;
    private static final int MAX_WARNINGS = 5;

    private final List<String> lines = new ArrayList<>();
    private final Set<String> warned = new HashSet<>();
    private int kept;

    static boolean isSuspect(List<Clause> untested) {
        return untested.stream().anyMatch(clause -> clause.kind() == Clause.Kind.NO_RECOVERY);
    }

    /** Moves the run to {@code target} if a missing recovery is among what it left untested. */
    public void consider(List<Clause> untested, Path run, Path target) throws IOException {
        if (kept < MAX_KEPT && isSuspect(untested)) {
            kept++;
            Files.move(run, target);
            lines.add("  The cluster of " + target.getFileName()
                    + " did not recover, but the machine was overloaded. Run it on an idle one:");
            lines.add("    " + ReplayLine.of(new RunDirectory(target).scenario(), target));
        }
    }

    /** Tells the warnings that differ in more than their numbers. */
    public void warn(long number, RunResult result, Consumer<String> told) {
        for (ModeResult mode : result.modes()) {
            for (String warning : mode.details().getOrDefault(Judge.WARNINGS, List.of())) {
                if (warned.size() < MAX_WARNINGS && warned.add(warning.replaceAll("-?\\d+", ""))) {
                    told.accept("warning  episode " + number + ": " + AnomalyText.plain(warning));
                }
            }
        }
    }

    /** For the end of the search. */
    public List<String> lines() {
        return lines;
    }
}
