package dev.minos.scenario.internal.generate;

import dev.minos.fault.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    /**
     * @param electionTimeout the least time without a leader after which a node stands, in milliseconds; 0 for the
     *     store's own
     * @param isCostly whether a cluster takes so long to start that it gets the means for every fault
     */
    static ClusterSettings draw(Repertoire repertoire, Choices choices, long electionTimeout, boolean isCostly) {
        List<Integer> sizes = repertoire.sizes().stream()
                .filter(size -> repertoire.faults().stream().anyMatch(fault -> fault.leastNodes() <= size))
                .toList();
        Set<Need> needs = needs(repertoire, choices, isCostly);
        boolean hasDisks = needs.contains(Need.DISK);
        String subject = hasDisks ? "nodes with disks" : "nodes";
        // No replica makes up for what the disk of a single node has lost. But it has few situations, so once is
        // enough.
        boolean isSingleDue =
                hasDisks && choices.timesMade(subject + " 1") == 0 && choices.timesMade(subject + " 3") > 0;
        int nodes = choices.leastTried(
                subject,
                sizes.isEmpty() ? repertoire.sizes() : sizes,
                String::valueOf,
                size -> size == 1
                        ? (isSingleDue ? 10 : 0.03)
                        : size.equals(repertoire.sizes().get(0)) ? 1 : 0.18);
        Map<String, String> options = new TreeMap<>();
        if (electionTimeout > 0 && repertoire.options().contains("election-timeout")) {
            options.put("election-timeout", electionTimeout + "ms.." + 2 * electionTimeout + "ms");
        } else if (electionTimeout > 0 && repertoire.options().contains("election-timeout-ms")) {
            options.put("election-timeout-ms", String.valueOf(electionTimeout));
            options.put("heartbeat-ms", String.valueOf(electionTimeout / 6));
        }
        if (repertoire.options().contains("snapshot-every")) {
            // Frequent snapshots test their transfer, but they also repair a replica that has gone wrong.
            String every = choices.leastTried("snapshot-every", List.of("30", DEFAULT, "10", "300"), 0.6);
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
    private static Set<Need> needs(Repertoire repertoire, Choices choices, boolean isCostly) {
        if (repertoire.carriesMessages()) {
            // Losing and reordering their messages costs nothing.
            return Set.of(Need.PACKETS);
        }
        List<List<Need>> possible = new ArrayList<>();
        for (List<Need> needs :
                List.of(List.<Need>of(), List.of(Need.DISK), List.of(Need.CLOCK), List.of(Need.PACKETS))) {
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
        if (isCostly) {
            return possible.stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
        }
        return possible.isEmpty()
                ? Set.of()
                : Set.copyOf(choices.leastTried(
                        "means", possible, String::valueOf, needs -> needs.contains(Need.PACKETS) ? 0.3 : 1));
    }

    public boolean supports(FaultTemplate fault) {
        return fault.leastNodes() <= nodes
                && needs.containsAll(fault.needs())
                && (FaultFamily.of(fault) != FaultFamily.FAILPOINT || options.containsKey("failpoints"));
    }
}
