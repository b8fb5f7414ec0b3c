package dev.minos.bugs.search;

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

    boolean isFoundWithin(long time) {
        return !found.isEmpty() && seconds <= time;
    }
}
