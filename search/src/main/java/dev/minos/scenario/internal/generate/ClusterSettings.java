package dev.minos.scenario.internal.generate;

import dev.minos.fault.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What is fixed when a cluster starts, and so holds for several episodes.
 *
 * @param needs what its nodes are given for faults of disks, clocks and packets
 */
public record ClusterSettings(int nodes, Map<String, String> options, Set<Need> needs) {
    private static final String DEFAULT = "default";

    /** The store as it comes. */
    public static ClusterSettings plain(Repertoire repertoire) {
        return new ClusterSettings(repertoire.sizes().get(0), Map.of(), Set.of());
    }

    /** Short timeouts and frequent snapshots come first: they put more elections and transfers into a minute. */
    static ClusterSettings draw(Repertoire repertoire, Choices choices) {
        List<Integer> sizes = repertoire.sizes().stream()
                .filter(size -> repertoire.faults().stream().anyMatch(fault -> fault.leastNodes() <= size))
                .toList();
        Set<Need> needs = needs(repertoire, choices);
        boolean hasDisks = needs.contains(Need.DISK);
        String subject = hasDisks ? "nodes with disks" : "nodes";
        // A single node restarts quickly, and no replica makes up for what its disk has lost. But it has few
        // situations.
        double single = !hasDisks ? 0.15 : choices.timesMade(subject + " 1") == 0 ? 10 : 0.3;
        int nodes = choices.leastTried(
                subject,
                sizes.isEmpty() ? repertoire.sizes() : sizes,
                String::valueOf,
                size -> size == 1 ? single : size.equals(repertoire.sizes().get(0)) ? 1 : 0.25);
        Map<String, String> options = new TreeMap<>();
        if (repertoire.options().contains("election-timeout")) {
            options.put(
                    "election-timeout",
                    choices.leastTried("election-timeout", List.of("300ms..600ms", "500ms..1s", DEFAULT), 0.4));
        }
        if (!options.containsKey("election-timeout") && repertoire.options().contains("election-timeout-ms")) {
            String timeout = choices.leastTried("election-timeout-ms", List.of("500", DEFAULT), 0.4);
            options.put("election-timeout-ms", timeout);
            options.put("heartbeat-ms", timeout.equals(DEFAULT) ? DEFAULT : "50");
        }
        if (repertoire.options().contains("snapshot-every")) {
            String every = choices.leastTried("snapshot-every", List.of("30", DEFAULT, "300"), 0.4);
            options.put("snapshot-every", every);
            // Only whole segments of a log are dropped.
            options.put("segment-bytes", every.equals(DEFAULT) ? DEFAULT : "16384");
        }
        options.put("consistent-reads", choices.leastTried("consistent-reads", List.of(DEFAULT, "log"), 0.1));
        options.put("groups", choices.leastTried("groups", List.of(DEFAULT, "3"), 0.05));
        // Failpoints are reached through the ports of proxies.
        options.put("failpoints", needs.contains(Need.PACKETS) ? DEFAULT : "true");
        options.keySet().retainAll(repertoire.options());
        options.values().removeIf(DEFAULT::equals);
        return new ClusterSettings(nodes, options, needs);
    }

    /** Disks and clocks that can fail make nodes slower, so not every cluster has them. */
    private static Set<Need> needs(Repertoire repertoire, Choices choices) {
        if (repertoire.carriesMessages()) {
            // Losing and reordering their messages costs nothing.
            return Set.of(Need.PACKETS);
        }
        List<List<Need>> possible = new ArrayList<>();
        for (List<Need> needs : List.of(List.<Need>of(), List.of(Need.DISK, Need.PACKETS), List.of(Need.CLOCK))) {
            List<Need> used = needs.stream()
                    .filter(need -> repertoire.faults().stream()
                            .anyMatch(fault -> fault.needs().contains(need)))
                    .toList();
            boolean isOfUse = needs.isEmpty()
                    ? repertoire.faults().stream()
                            .anyMatch(fault -> fault.needs().isEmpty())
                    : !used.isEmpty();
            if (isOfUse) {
                possible.add(used);
            }
        }
        return possible.isEmpty()
                ? Set.of()
                : Set.copyOf(choices.leastTried(
                        "means",
                        possible,
                        String::valueOf,
                        needs -> needs.contains(Need.CLOCK) ? 0.15 : needs.isEmpty() ? 1 : 0.5));
    }

    public boolean supports(FaultTemplate fault) {
        return fault.leastNodes() <= nodes
                && needs.containsAll(fault.needs())
                && (FaultFamily.of(fault) != FaultFamily.FAILPOINT || options.containsKey("failpoints"));
    }
}
