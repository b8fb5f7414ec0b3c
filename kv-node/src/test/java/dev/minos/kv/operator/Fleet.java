package dev.minos.kv.operator;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.operator.Host.Crash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The hosts of one episode, and which of them the operator knows to be members. Any thread may call {@link #running}. */
final class Fleet implements AutoCloseable {
    private final TestCluster cluster;
    private final Crash worst;
    private final Journal journal;
    private final List<Host> hosts = new CopyOnWriteArrayList<>();
    private List<Host> members = List.of();

    /** Differs from the members while a change may be unfinished. */
    private List<Host> intended = List.of();

    Fleet(Path directory, Crash worst, Journal journal) {
        this.cluster = TestCluster.prepare(directory, 0);
        this.worst = worst;
        this.journal = journal;
    }

    Host newHost() throws IOException {
        Host host = new Host("n" + (hosts.size() + 1), cluster, worst);
        hosts.add(host);
        return host;
    }

    List<Host> hosts() {
        return List.copyOf(hosts);
    }

    List<Host> running() {
        return hosts.stream().filter(Host::isRunning).toList();
    }

    List<Host> members() {
        return members;
    }

    List<Host> runningMembers() {
        return members.stream().filter(Host::isRunning).toList();
    }

    List<Host> formerMembers() {
        return hosts.stream().filter(host -> !members.contains(host)).toList();
    }

    void beginAdding(Host host) {
        intended = Stream.concat(intended.stream(), Stream.of(host)).toList();
    }

    void beginRemoving(Host host) {
        intended = without(intended, host);
        host.mayLeave = true;
    }

    void finishChange() {
        members = intended;
    }

    static List<Host> without(List<Host> hosts, Host one) {
        return hosts.stream().filter(host -> !host.equals(one)).toList();
    }

    /** Of both the old and the new members. */
    boolean majorityRuns() {
        return Stream.of(members, intended)
                .allMatch(voters -> 2 * voters.stream().filter(Host::isRunning).count() > voters.size());
    }

    Optional<Host> leader() {
        return running().stream().filter(Host::leads).findFirst();
    }

    void start(Host host) throws IOException {
        List<String> membership = switch (host.flags) {
            case ALONE -> List.of();
            case PEERS -> List.of(peers(host));
            case JOIN -> List.of(contacts(host));
        };
        journal.note("start " + host + " with " + host.flags);
        host.start(membership);
    }

    private static String peers(Host host) {
        return Stream.concat(host.peers.stream(), Stream.of(host))
                .distinct()
                .map(peer -> peer.id + "=" + peer.link.address() + "/" + peer.http())
                .collect(joining(",", "--peers=", ""));
    }

    /** The last member still names those that have left, or else itself. */
    private String contacts(Host host) {
        List<Host> named = Stream.of(without(members, host), without(hosts, host), List.of(host))
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElseThrow();
        return named.stream().map(Host::http).collect(joining(",", "--join=", ""));
    }

    void crash(List<Host> victims, Crash crash) throws IOException, InterruptedException {
        for (Host victim : victims) {
            victim.kill();
        }
        List<String> losses = new ArrayList<>();
        for (Host victim : victims) {
            losses.add(crash == Crash.KILL ? victim.id : victim + " (" + victim.losePower() + ")");
        }
        journal.count(crash, "of " + String.join(", ", losses));
    }

    String statuses() {
        return hosts.stream()
                .map(host -> "\n  " + host + (host.isRunning() ? " " + host.status() : " is down"))
                .collect(joining())
                .replaceAll(",\"(raft|http|version|cluster|format|quotaBytes|usedBytes)\":(\"[^\"]*\"|\\w+)", "");
    }

    @Override
    public void close() throws InterruptedException {
        try {
            cluster.close();
        } finally {
            assertAll(hosts.stream().map(host -> host::close));
        }
    }
}
