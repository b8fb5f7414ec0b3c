package dev.minos.testbed.minos;

import dev.minos.fault.internal.support.Builds;
import dev.minos.kv.NodeMain;
import dev.minos.kv.http.Durations;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The options of Minos' own nodes and their clusters: the flags of a node, and some options for the testbed. */
public final class MinosOptions {
    /** Its value, a port for each node, is found by the testbed: {@code failpoints: true}. */
    static final String FAILPOINTS = "failpoints";
    /** How many of the nodes, the last ones, wait until a fault adds them. */
    static final String SPARES = "spares";

    private MinosOptions() {}

    /** @param option the invalid option */
    public record Mistake(String option, String sentence) {}

    /** The options by their names without dashes. */
    public static Set<String> names() {
        Set<String> names = new TreeSet<>(NodeMain.settings());
        names.addAll(List.of(FAILPOINTS, SPARES, Build.UPGRADE, Builds.ON_RESTART));
        return names;
    }

    /** The first error in the options for a cluster of this many nodes, or null. */
    public static @Nullable Mistake mistake(Map<String, String> options, int nodes) {
        for (String option : options.keySet()) {
            if (!names().contains(option)) {
                return new Mistake(option, "Nodes have no option '" + option + "'." + Suggestion.of(option, names()));
            }
        }
        Map<String, String> flags = new LinkedHashMap<>(options);
        flags.remove(Build.UPGRADE);
        flags.remove(Builds.ON_RESTART);
        String failpoints = flags.remove(FAILPOINTS);
        if (failpoints != null && !List.of("true", "false").contains(failpoints)) {
            return new Mistake(FAILPOINTS, "'" + FAILPOINTS + "' is '" + failpoints + "', expected true or false.");
        }
        try {
            spares(flags.remove(SPARES), nodes);
        } catch (IOException e) {
            return new Mistake(SPARES, String.valueOf(e.getMessage()));
        }
        String problem = NodeMain.problem(words(flags, nodes));
        return problem == null ? null : new Mistake(blamed(problem, flags.keySet()), problem + ".");
    }

    /** @param number the value of {@link #SPARES}; null for none */
    static int spares(@Nullable String number, int nodes) throws IOException {
        if (number == null) {
            return 0;
        }
        if (!number.matches("\\d{1,2}") || Integer.parseInt(number) >= nodes) {
            throw new IOException(
                    "The node option '" + SPARES + "' is " + number + ", expected less than the " + nodes + " nodes.");
        }
        return Integer.parseInt(number);
    }

    /** The lease, which bounds the staleness of default reads; null if it does not, or the nodes will reject the options. */
    static @Nullable Duration leaderLease(Map<String, String> options) {
        try {
            Duration election =
                    Durations.parse(options.getOrDefault("election-timeout", "").replaceFirst("\\.\\..*", ""));
            String given = options.get("leader-lease");
            Duration lease = given == null ? RaftSettings.safeLeaderLease(election) : Durations.parse(given);
            return lease.compareTo(election) < 0 && SafeLease.confirmsByRatis(options) ? null : lease;
        } catch (IllegalArgumentException reportedByTheNode) {
            return null;
        }
    }

    /** What the first node would be started with, at addresses that mean nothing. */
    private static List<String> words(Map<String, String> flags, int nodes) {
        List<NodeCommandLine.PeerAddress> peers = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), i);
            peers.add(new NodeCommandLine.PeerAddress("n" + i, address, address, address));
        }
        InetSocketAddress own = peers.get(0).http();
        return new NodeCommandLine("n1", own, own, peers, Path.of("data")).words(List.of(), flags);
    }

    /** The longest name wins: one flag's may be the beginning of another's. */
    private static String blamed(String problem, Set<String> options) {
        return options.stream()
                .filter(option -> problem.contains("--" + option))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }
}
