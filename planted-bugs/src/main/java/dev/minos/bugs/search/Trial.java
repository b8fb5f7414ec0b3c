package dev.minos.bugs.search;

import java.util.Arrays;
import java.util.List;

/**
 * One attempt to find a bug in one system.
 *
 * @param part the row of the evidence page that it is for
 * @param limit in seconds
 * @param seconds the wall-clock time of the command, with the start of its clusters
 * @param found what it found; empty if nothing
 * @param episodes for the baseline, its tests
 * @param load the machine's load average at the end
 */
record Trial(
        Part part,
        String subject,
        long seed,
        long limit,
        double seconds,
        String found,
        long episodes,
        long passed,
        double load) {
    enum Part {
        PLANTED,
        BASELINE,
        REAL,
        ALARMS
    }

    /** Parts of the titles of findings that are real bugs; docs/findings has them. */
    private static final List<String> WRITTEN_UP = List.of("panic: failed to find local ID");

    /** What a search of a sound system found, apart from real bugs. */
    List<String> alarms() {
        return part != Part.ALARMS || found.isEmpty()
                ? List.of()
                : Arrays.stream(found.split("; "))
                        .filter(title -> WRITTEN_UP.stream().noneMatch(title::contains))
                        .toList();
    }

    boolean isFoundWithin(long time) {
        return !found.isEmpty() && seconds <= time;
    }
}
