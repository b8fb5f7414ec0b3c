package dev.minos.scenario.internal.execute;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Link;
import dev.minos.scenario.internal.describe.Plural;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the links that the nodes used, but not after the last fault of the link or of one of its nodes was healed. The
 * counters include the probes that verify faults, so only samples that cannot contain one count. The class is
 * thread-safe.
 */
final class SilentLinks {
    private static final long LEAST_SILENCE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long NEVER = Long.MAX_VALUE;
    private static final int MOST_NAMED = 8;

    private final Map<Link, Use> uses = new TreeMap<>();
    private long sampledNanos;

    private static final class Use {
        private final Set<Integer> faults = new HashSet<>();
        private long bytes;
        private long firstUsedNanos = NEVER;
        private long firstProbedNanos = NEVER;
        private long healedNanos = NEVER;
        /** The time of the first sample after healing, if the byte count has not changed since. */
        private long silentFromNanos = NEVER;
    }

    SilentLinks(Collection<Link> links) {
        links.forEach(link -> uses.put(link, new Use()));
    }

    synchronized void fault(FaultLog.Entry entry) {
        uses.forEach((link, use) -> {
            if (entry.links().contains(link.toString())) {
                use.firstProbedNanos = Math.min(use.firstProbedNanos, entry.begunNanos());
            } else if (!entry.links().isEmpty()
                    || !(entry.nodes().contains(link.from()) || entry.nodes().contains(link.to()))) {
                return;
            }
            if (entry.phase() == FaultLog.Phase.INSTALLED) {
                use.faults.add(entry.id());
            } else if (entry.phase() == FaultLog.Phase.HEALED
                    || entry.evidence().proven()) {
                use.faults.remove(entry.id());
                use.healedNanos = entry.nanos();
                use.silentFromNanos = NEVER;
            }
        });
    }

    /** @param counts the bytes on each link since the run began */
    synchronized void sample(long nanos, Map<Link, Long> counts) {
        sampledNanos = nanos;
        uses.forEach((link, use) -> {
            long bytes = counts.getOrDefault(link, 0L);
            if (bytes != use.bytes) {
                use.bytes = bytes;
                use.firstUsedNanos = Math.min(use.firstUsedNanos, nanos);
                use.silentFromNanos = NEVER;
            }
            if (nanos >= use.healedNanos) {
                use.healedNanos = NEVER;
                use.silentFromNanos = nanos;
            }
        });
    }

    /** Returns a sentence for the verdict, or an empty string if no link is silent. */
    synchronized String remark() {
        List<Map.Entry<Link, Use>> silent =
                uses.entrySet().stream().filter(one -> isSilent(one.getValue())).toList();
        if (silent.isEmpty()) {
            return "";
        }
        List<String> names = silent.stream()
                .limit(MOST_NAMED)
                .map(one -> one.getKey().toString())
                .toList();
        long fromNanos = silent.stream()
                .mapToLong(one -> one.getValue().silentFromNanos)
                .max()
                .orElseThrow();
        return String.format(
                Locale.ROOT,
                "After healing, the %s %s%s carried nothing for the last %s of the run.",
                Plural.noun(silent.size(), "link"),
                String.join(", ", names),
                silent.size() > MOST_NAMED ? " and " + (silent.size() - MOST_NAMED) + " more" : "",
                Phrases.seconds(sampledNanos - fromNanos));
    }

    private boolean isSilent(Use use) {
        return use.faults.isEmpty()
                && use.firstUsedNanos < use.firstProbedNanos
                && use.silentFromNanos <= sampledNanos - LEAST_SILENCE_NANOS;
    }
}
