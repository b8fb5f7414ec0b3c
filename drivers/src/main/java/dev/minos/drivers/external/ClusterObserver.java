package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Action;
import dev.minos.fault.Link;
import dev.minos.history.Outcome;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Lifecycle;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** What Minos can see of an external cluster: which nodes respond, and which links carry data. One thread at a time. */
public final class ClusterObserver {
    private static final String KEY = "fault-marker";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration SPREAD = Duration.ofSeconds(2);
    private static final long GLANCE_NANOS = Duration.ofMillis(100).toNanos();

    private final FaultCommands commands;
    private final Store store;
    private long markers;

    /** The cluster as its clients reach it. */
    public interface Store {
        /** Whether the node's process responds at all. */
        boolean responds(String node);

        boolean isUp(String node);

        List<ReadMode> readModes();

        /** A client whose requests count for no run. */
        SystemClient probe(String node, Duration timeout);
    }

    ClusterObserver(FaultCommands commands, Store store) {
        this.commands = commands;
        this.store = store;
    }

    /** Whether it came true in time. */
    static boolean until(Lifecycle.Condition look, Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!look.holds()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        return true;
    }

    /** Twice, because one request can time out on a busy machine. */
    boolean isSilent(String node) {
        return Stream.of(node, node).noneMatch(store::responds);
    }

    /** How links are observed, for messages. */
    String method() {
        return commands.has(Action.REACHES)
                ? "according to " + commands.command(Action.REACHES, "n1", "n1")
                : "judging by a write that both ends then read in mode '" + mode() + "'";
    }

    /** Those of the links that are seen to carry data. */
    Set<Link> open(Collection<Link> links) throws IOException {
        Set<Link> open = new TreeSet<>();
        if (commands.has(Action.REACHES)) {
            for (Link link : links) {
                Command reaches = commands.command(Action.REACHES, link.from(), link.to());
                if (reaches.execute(pid -> {}).code() == 0) {
                    open.add(link);
                }
            }
        } else if (!links.isEmpty()) {
            Set<String> reached = spread(links.stream()
                    .flatMap(link -> Stream.of(link.from(), link.to()))
                    .distinct()
                    .toList());
            open.addAll(links);
            open.removeIf(link -> !reached.contains(link.from()) || !reached.contains(link.to()));
        }
        return open;
    }

    /**
     * The nodes that return a new value soon after one of them acknowledged it. No partition lets it reach both sides,
     * whichever side accepts writes, so the result does not presume a correct store.
     */
    private Set<String> spread(List<String> nodes) throws IOException {
        String value = Long.toString(++markers);
        Request write = new Request.Write(KEY, value);
        Set<String> reached = new HashSet<>();
        if (until(() -> nodes.stream().anyMatch(node -> send(node, write).outcome() == Outcome.OK), SPREAD)) {
            Request read = new Request.Read(KEY, mode());
            boolean ignored = until(
                    () -> {
                        for (String node : nodes) {
                            if (!reached.contains(node)
                                    && value.equals(send(node, read).value())) {
                                reached.add(node);
                            }
                        }
                        return reached.size() == nodes.size();
                    },
                    SPREAD);
        }
        return reached;
    }

    private String mode() {
        List<ReadMode> modes = store.readModes();
        return ReadMode.withRole(modes, ReadMode.Role.NODE_LOCAL)
                .orElse(modes.get(modes.size() - 1))
                .name();
    }

    private Reply send(String node, Request request) {
        try (SystemClient client = store.probe(node, REQUEST_TIMEOUT)) {
            return client.execute(request);
        }
    }
}
