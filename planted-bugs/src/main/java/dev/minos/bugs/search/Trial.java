package dev.minos.bugs.search;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt to find a bug in one system.
 *
 * @param tags those of its {@linkplain Subject#tags subject}
 * @param limit in seconds
 * @param seconds the wall-clock time of its commands, with the start of their clusters
 * @param found the findings that {@linkplain Subject#explains count}
 * @param unrelated the other findings
 * @param steps how many steps by which the store changes its files the search learned
 * @param struck how many of them a fault struck in an episode with a verdict
 * @param load the machine's load average at the end
 */
record Trial(
        Part part,
        String subject,
        List<String> tags,
        long seed,
        long limit,
        double seconds,
        List<Finding> found,
        List<Finding> unrelated,
        Episodes episodes,
        int steps,
        long struck,
        double load) {
    /** planted-bugs/README.md describes them. */
    enum Part {
        BENCHMARK(180, 3),
        NEMESIS(180, 3),
        PLANTED(300, 1),
        BASELINE(180, 1),
        REAL(300, 1),
        ALARMS(900, 1),
        SCENARIOS(600, 1),
        CONTROLS(600, 1);

        /** The defaults: the seconds of a trial, and the number of seeds. */
        final long limit;

        final int seeds;

        Part(long limit, int seeds) {
            this.limit = limit;
            this.seeds = seeds;
        }
    }

    /**
     * @param seconds from the start of the trial to the end of the failing episode
     * @param reproduced in how many of the replays its scenario failed in the same way
     */
    record Finding(String description, double seconds, int replays, int reproduced) {}

    /** Episodes of a search, or runs of scenarios. */
    record Episodes(long all, long passed, long undecided) {
        static final Episodes NONE = new Episodes(0, 0, 0);

        /** Adds those of one command. An episode that neither passed nor showed a violation is undecided. */
        Episodes plus(long episodes, long passes, long violations) {
            return new Episodes(all + episodes, passed + passes, undecided + episodes - passes - violations);
        }
    }

    /** Parts of the titles of findings that are real bugs; docs/findings has them. */
    private static final List<String> WRITTEN_UP =
            List.of("panic: failed to find local ID", "panic: runtime error: invalid memory address");

    /** What a trial of a sound system found, apart from real bugs. */
    List<Finding> alarms() {
        return found.stream()
                .filter(finding -> part == Part.ALARMS || part == Part.CONTROLS)
                .filter(finding -> WRITTEN_UP.stream().noneMatch(finding.description()::contains))
                .toList();
    }

    /** Whether it shows a fault of Minos or of a written scenario, whatever the other trials show. */
    boolean fails() {
        return !alarms().isEmpty()
                || (part == Part.SCENARIOS && found.isEmpty())
                || (episodes.passed() == 0 && (found.isEmpty() || part == Part.CONTROLS || part == Part.ALARMS));
    }

    /** A line for the terminal. */
    String text() {
        Stream<String> counted =
                found.stream().map(each -> each.description() + ", after " + Math.round(each.seconds()) + " s");
        Stream<String> others = unrelated.stream().map(each -> "not counted: " + each.description());
        String findings = Stream.concat(counted, others).distinct().collect(Collectors.joining("; "));
        return String.format(
                Locale.ROOT,
                "%-9s %-30s %d %4.0f s, %3d episodes, %3d passed: %s",
                part,
                subject,
                seed,
                seconds,
                episodes.all(),
                episodes.passed(),
                findings.isEmpty() ? "nothing" : findings);
    }
}
