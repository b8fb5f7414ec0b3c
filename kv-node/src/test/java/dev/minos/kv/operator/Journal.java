package dev.minos.kv.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What happened in one episode, for the message of a failure, and how often in all episodes. */
final class Journal {
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Integer> counts;
    private final long startNanos = System.nanoTime();

    /** @param counts is shared by all episodes */
    Journal(Map<String, Integer> counts) {
        this.counts = counts;
    }

    /** Counts an action, a situation or an exception. */
    void count(Enum<?> what, String detail) {
        counts.merge(what.name(), 1, Integer::sum);
        note(what + " " + detail);
    }

    void note(String line) {
        lines.add("%6.1f s  %s".formatted((System.nanoTime() - startNanos) / 1e9, line.strip()));
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
