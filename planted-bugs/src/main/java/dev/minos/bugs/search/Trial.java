package dev.minos.bugs.search;

import java.util.List;

/**
 * One attempt to find a bug in one system.
 *
 * @param limit in seconds
 * @param seconds the wall-clock time of its commands, with the start of their clusters
 * @param found the findings that {@linkplain Subject#explains count}
 * @param unrelated the other findings
 * @param load the machine's load average at the end
 */
record Trial(
        Part part,
        String subject,
        long seed,
        long limit,
        double seconds,
        List<Finding> found,
        List<Finding> unrelated,
        Episodes episodes,
        double load) {
    /** docs/evidence/search.md describes them. */
    enum Part {
        BENCHMARK(180, 3),
        NEMESIS(180, 3),
        SHRUNK(360, 1),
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

    /** @param faults of the scenario that reproduces it, which failed in {@code failed} of its replays */
    record Finding(String description, int faults, int replays, int failed) {}

    /** Episodes of a search, or runs of scenarios. Only the Raft store counts its leader changes. */
    record Episodes(long all, long passed, long undecided, long millis, long leaderChanges) {
        static final Episodes NONE = new Episodes(0, 0, 0, 0, 0);

        static Episodes one(String outcome, long millis) {
            boolean passed = outcome.equals("expected");
            return new Episodes(1, passed ? 1 : 0, passed || outcome.equals("violated") ? 0 : 1, millis, 0);
        }

        Episodes plus(Episodes other) {
            return new Episodes(
                    all + other.all,
                    passed + other.passed,
                    undecided + other.undecided,
                    millis + other.millis,
                    leaderChanges + other.leaderChanges);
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
                || ((part == Part.CONTROLS || part == Part.ALARMS) && episodes.passed() == 0);
    }

    boolean isFoundWithin(long time) {
        return !found.isEmpty() && seconds <= time;
    }
}
