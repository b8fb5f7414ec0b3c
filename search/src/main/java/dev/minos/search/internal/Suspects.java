package dev.minos.search.internal;

import dev.minos.scenario.Clause;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Episodes whose cluster did not recover on an overloaded machine. They are no findings, but the load may hide one, so
 * the first few are kept. It belongs to one thread.
 */
final class Suspects {
    private static final int MAX_KEPT = 3;

    private final List<String> lines = new ArrayList<>();
    private int kept;

    static boolean isSuspect(List<Clause> untested) {
        return untested.stream().anyMatch(clause -> clause.kind() == Clause.Kind.NO_RECOVERY);
    }

    /** Moves the run to {@code target} if a missing recovery is among what it left untested. */
    void consider(List<Clause> untested, Path run, Path target) throws IOException {
        if (kept < MAX_KEPT && isSuspect(untested)) {
            kept++;
            Files.move(run, target);
            lines.add("  The cluster of " + target.getFileName()
                    + " did not recover, but the machine was overloaded. Run it on an idle one:");
            lines.add("    " + ReplayLine.of(new RunDirectory(target).scenario(), target));
        }
    }

    /** For the end of the search. */
    List<String> lines() {
        return lines;
    }
}
