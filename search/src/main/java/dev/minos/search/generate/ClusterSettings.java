package dev.minos.search.generate;

import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.SearchParameters.Share;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is fixed when a cluster starts, and so holds for several episodes.
 *
 * @param needs what its nodes are given for faults of disks, clocks and packets
 * @param isRelaxed whether its election timeout is twice the shortest that the store bears
 */
public record ClusterSettings(int nodes, Map<String, String> options, Set<Need> needs, boolean isRelaxed) {
    private static final String DEFAULT = "default";
    static final long QUICK_ELECTION_MILLIS = 200;

    /**
     * What a strategy asks of a cluster. It gets as much of it as the store and the search allow.
     *
     * @param nodes 0 for any number
     * @param needs null for any
     */
    public record ClusterRequirements(int nodes, @Nullable Set<Need> needs, Snapshots snapshots) {
        public static final ClusterRequirements ANY = new ClusterRequirements(0, null, Snapshots.ANY);
    }

    public enum Snapshots {
        ANY,
        FREQUENT,
        AS_SHIPPED
    }

    public ClusterSettings(int nodes, Map<String, String> options, Set<Need> needs) {
        this(nodes, options, needs, false);
    }

    /** The store as it comes. */
    public static ClusterSettings plain(Repertoire repertoire) {
        return new ClusterSettings(repertoire.sizes().get(0), Map.of(), Set.of());
    }

    /** The first cluster has the store's own settings, and disks that can fail if the search has faults for them. */
    public static ClusterSettings first(Repertoire repertoire) {
        Need need = repertoire.carriesMessages() ? Need.PACKETS : Need.DISK;
        boolean isUsed =
                repertoire.faults().stream().anyMatch(fault -> fault.needs().contains(need));
        return new ClusterSettings(repertoire.sizes().get(0), Map.of(), isUsed ? Set.of(need) : Set.of());
    }

    /** @param shortest of elections, in milliseconds; 0 for the store's own */
    static ClusterSettings draw(
            Repertoire repertoire, Choices choices, long shortest, StoreProfile profile, ClusterRequirements asked) {
        List<Integer> sizes = repertoire.sizes().stream()
                .filter(size -> repertoire.faults().stream().anyMatch(fault -> fault.leastNodes() <= size))
                .toList();
        // Until the store has borne a very short timeout, a cluster would use up the turn of disks or clocks.
        boolean isUntried = shortest > 0
                && 2 * shortest < QUICK_ELECTION_MILLIS
                && profile.election() >= QUICK_ELECTION_MILLIS
                && repertoire.removal() != null;
        ClusterRequirements required = isUntried ? ClusterRequirements.ANY : asked;
        Set<Need> needs = isUntried ? Set.of() : needs(repertoire, choices, profile, required);
        int nodes = choices.leastTried(
                needs.contains(Need.DISK) ? "nodes with disks" : "nodes",
                Choices.preferring(
                        Choices.preferring(
                                sizes.isEmpty() ? repertoire.sizes() : sizes, size -> size == required.nodes()),
                        size -> size > 1),
                String::valueOf,
                size -> size.equals(repertoire.sizes().get(0)) ? 1 : Share.OTHER_SIZES);
        // A deposed leader believes in its lease for a part of the timeout. In a very short one, no request completes.
        boolean isRelaxed = shortest > 0
                && profile.election() < QUICK_ELECTION_MILLIS
                && (needs.contains(Need.CLOCK) || (needs.isEmpty() && !choices.either("hurried", Decay.STRONG)));
        long electionTimeout = isRelaxed ? 2 * shortest : shortest;
        Map<String, String> options = new TreeMap<>();
        if (electionTimeout > 0 && repertoire.options().contains("election-timeout")) {
            options.put("election-timeout", electionTimeout + "ms.." + 2 * electionTimeout + "ms");
        } else if (electionTimeout > 0 && repertoire.options().contains("election-timeout-ms")) {
            options.put("election-timeout-ms", String.valueOf(electionTimeout));
            options.put("heartbeat-ms", String.valueOf(electionTimeout / 6));
        }
        if (repertoire.options().contains("snapshot-every") && required.snapshots() != Snapshots.AS_SHIPPED) {
            // Frequent snapshots test their transfer, but they also repair a replica that has gone wrong.
            boolean isExtreme = isUntried || choices.chance(profile.ease());
            // Minos' own nodes, which are the ones with failpoints, refuse a shorter interval than 10.
            String least = repertoire.options().contains("failpoints") ? "10" : "3";
            List<String> intervals = Choices.preferring(
                    isExtreme ? List.of("10000", least, DEFAULT, "20") : List.of("30", DEFAULT, "10", "300"),
                    // With the shortest, a node on a FUSE disk does little but take snapshots.
                    one -> required.snapshots() == Snapshots.ANY
                            ? !(needs.contains(Need.DISK) && one.equals(least))
                            : isFrequent(one) && !one.equals(least));
            String every = choices.leastTried(
                    "snapshot-every with " + needs, intervals, isExtreme ? Decay.HALF : Decay.SLIGHT);
            options.put("snapshot-every", every);
            // Only whole segments of a log are dropped.
            options.put("segment-bytes", every.equals(DEFAULT) ? DEFAULT : "16384");
        }
        options.put("consistent-reads", choices.leastTried("consistent-reads", List.of(DEFAULT, "log"), Decay.RARE));
        options.put("groups", choices.leastTried("groups", List.of(DEFAULT, "3"), Decay.RARE));
        // Failpoints are reached through the ports of proxies.
        options.put("failpoints", needs.contains(Need.PACKETS) ? DEFAULT : "true");
        options.keySet().retainAll(repertoire.options());
        options.values().removeIf(DEFAULT::equals);
        return new ClusterSettings(nodes, options, needs, isRelaxed);
    }

    /** Disks and clocks that can fail make nodes slower, so not every cluster has them. */
    private static Set<Need> needs(
            Repertoire repertoire, Choices choices, StoreProfile profile, ClusterRequirements required) {
        if (repertoire.carriesMessages()) {
            // Losing and reordering their messages costs nothing.
            return Set.of(Need.PACKETS);
        }
        Set<Need> used = EnumSet.noneOf(Need.class);
        repertoire.faults().forEach(fault -> used.addAll(fault.needs()));
        boolean wantsNone = Set.of().equals(required.needs());
        if (!wantsNone
                && choices.chance(
                        Math.pow((double) (profile.restart() + profile.failover()) / Millis.LEAST_CLUSTER_LIFE, 3))) {
            // The more a fault costs, the fewer clusters there are to take turns.
            return used;
        }
        List<List<Need>> possible = Stream.of(
                        List.<Need>of(), List.of(Need.DISK), List.of(Need.CLOCK), List.of(Need.PACKETS))
                .map(needs -> needs.stream().filter(used::contains).toList())
                .filter(needs -> repertoire.faults().stream().anyMatch(fault -> needs.containsAll(fault.needs())))
                .distinct()
                .toList();
        // A store with costly restarts gets few clusters, so disks must come early.
        double equipped = Math.max(Share.DISKS_OR_CLOCKS, 1 - profile.ease());
        return possible.isEmpty()
                ? Set.of()
                : Set.copyOf(choices.leastTried(
                        "means",
                        Choices.preferring(possible, needs -> Set.copyOf(needs).equals(required.needs())),
                        String::valueOf,
                        needs -> needs.isEmpty() ? 1 : needs.contains(Need.PACKETS) ? Share.PACKETS : equipped));
    }

    /** A single node needs no election timeout, but may wait for one at each start. */
    public ClusterSettings withQuickElections(Repertoire repertoire) {
        return with(repertoire, Map.of("election-timeout", "100ms..200ms"));
    }

    public ClusterSettings withFrequentSnapshots(Repertoire repertoire) {
        return with(repertoire, Map.of("snapshot-every", "40", "segment-bytes", "16384"));
    }

    private ClusterSettings with(Repertoire repertoire, Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(options);
        all.putAll(more);
        all.keySet().retainAll(repertoire.options());
        return new ClusterSettings(nodes, all, needs, isRelaxed);
    }

    public boolean hasShortenedTimeouts() {
        return options.containsKey("election-timeout") || options.containsKey("election-timeout-ms");
    }

    /** Returns whether a node that is away for a second or two needs a snapshot. */
    public boolean snapshotsOften() {
        return isFrequent(options.getOrDefault("snapshot-every", DEFAULT));
    }

    private static boolean isFrequent(String interval) {
        return interval.length() <= 2;
    }

    public boolean supports(FaultTemplate fault) {
        return fault.leastNodes() <= nodes
                && needs.containsAll(fault.needs())
                && (fault.kind().mechanism() != Mechanism.FAILPOINTS || options.containsKey("failpoints"));
    }
}
