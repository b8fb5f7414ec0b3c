package dev.minos.fault.ssh.internal;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.Network.Burst;
import dev.minos.fault.Network.Probe;
import dev.minos.fault.Network.Reach;
import dev.minos.fault.Network.Sample;
import dev.minos.fault.internal.support.InParallel;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What gets from one host to another: shells send, and the receiver's packet filter counts what it lets through. The nodes go
 * on talking meanwhile, so only what goes to the discard port is counted.
 */
public record HostProbes(Network network, Function<String, Host> hosts, Function<Link, Filtering> filterings) {
    private static final long GLANCE_NANOS = 20_000_000;
    private static final long QUIET_NANOS = 500_000_000;
    private static final int DATAGRAM_BYTES = 1_000;
    private static final int COUNT_TRIES = 3;
    /** An sshd lets a connection have ten channels at a time by default. */
    private static final int PROBES_AT_A_TIME = 4;

    /** @param number its place in every host's list of peers */
    public record Host(Shell ssh, Firewall firewall, int number) {}

    public Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException {
        Map<Link, Probe> probes = new ConcurrentSkipListMap<>();
        InParallel.forEach(links, PROBES_AT_A_TIME, link -> probes.put(link, probe(link, patience)));
        return probes;
    }

    private Probe probe(Link link, Duration patience) throws IOException {
        long begin = System.nanoTime();
        if (filterings.apply(link).kind() == Filtering.Kind.RESET && isReset(link)) {
            return new Probe(link, Reach.RESET, since(begin));
        }
        long before = probed(link);
        send(link, 3, 1);
        while (true) {
            boolean arrived = probed(link) > before;
            Duration elapsed = since(begin);
            if (arrived || elapsed.compareTo(patience) > 0) {
                return new Probe(link, arrived ? Reach.OPEN : Reach.SILENT, elapsed);
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
    }

    /** Tries a connection: the receiver counts those that it resets as a fault. */
    private boolean isReset(Link link) throws IOException {
        String reset = counter(link, Firewall::reset);
        long before = count(link, reset)[0];
        SshConnection.Output refused = hosts.apply(link.from())
                .ssh()
                .execute("timeout 2 bash -c 'exec 3<>/dev/tcp/" + address(link.to()) + "/" + Firewall.DISCARD_PORT
                        + "'");
        return refused.code() != 0 && count(link, reset)[0] > before;
    }

    /**
     * Datagrams of so many bytes, as fast as a shell can; each from a socket of its own, because one that has been told that
     * nobody listens refuses the next datagram.
     */
    private void send(Link link, int datagrams, int bytes) throws IOException {
        String ignored = hosts.apply(link.from())
                .ssh()
                .run("bash -c 'printf -v data \"%" + bytes + "s\"; for ((i = 0; i < " + datagrams
                        + "; i++)); do printf %s \"$data\" >" + discard(link) + "; done 2>/dev/null; :'");
    }

    /** A datagram of one byte and one of two, from the same socket, over and over. */
    private void sendPairs(Link link, int pairs) throws IOException {
        String ignored = hosts.apply(link.from())
                .ssh()
                .run("bash -c 'for ((i = 0; i < " + pairs + "; i++)); do { printf 1; printf 22 || printf 22; } >"
                        + discard(link) + "; done 2>/dev/null; :'");
    }

    private String discard(Link link) {
        return "/dev/udp/" + address(link.to()) + "/" + Firewall.DISCARD_PORT;
    }

    private String address(String node) {
        return hosts.apply(node).ssh().address().getHostAddress();
    }

    /** One link after the other. A datagram that has been damaged gets past the filter, and no further. */
    public Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        int pairs = (datagrams + 1) / 2;
        Map<Link, Sample> samples = new TreeMap<>();
        for (Link link : links) {
            long before = probed(link);
            long lateBefore = late(link);
            long damagedBefore = damaged(link);
            sendPairs(link, pairs);
            long arrived = quietCount(link, before, patience) - (damaged(link) - damagedBefore);
            int seen = (int) Math.max(0, Math.min(2L * pairs, arrived));
            int late = (int) (late(link) - lateBefore);
            samples.put(link, new Sample(link, 2 * pairs, seen, (int) Math.max(0, arrived - seen), late));
        }
        return samples;
    }

    /** How many have come, once no more come. */
    private long quietCount(Link link, long before, Duration patience) throws IOException {
        long arrived = 0;
        long quietNanos = QUIET_NANOS
                + Network.Rule.longestDelay(Set.of(link), network.rules()).toNanos();
        long quietAt = System.nanoTime() + quietNanos;
        long deadline = System.nanoTime() + patience.toNanos();
        while (System.nanoTime() - quietAt < 0 && System.nanoTime() - deadline < 0) {
            long now = probed(link) - before;
            if (now > arrived) {
                arrived = now;
                quietAt = System.nanoTime() + quietNanos;
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        return arrived;
    }

    /** Datagrams, and the time until they are all counted: as long as their bytes take. */
    public Map<Link, Burst> burst(Set<Link> links, int bytes, Duration patience) throws IOException {
        Map<Link, Burst> bursts = new TreeMap<>();
        for (Link link : links) {
            int datagrams = Math.max(1, bytes / DATAGRAM_BYTES);
            long wanted = probed(link) + datagrams;
            long begin = System.nanoTime();
            send(link, datagrams, Math.min(bytes, DATAGRAM_BYTES));
            boolean arrived = probed(link) >= wanted;
            while (!arrived && System.nanoTime() - begin < patience.toNanos()) {
                LockSupport.parkNanos(GLANCE_NANOS);
                arrived = probed(link) >= wanted;
            }
            Duration took = since(begin);
            bursts.put(link, arrived ? new Burst(link, true, took, end(link, patience)) : Burst.lost(link, took));
        }
        return bursts;
    }

    /**
     * How late the end of a stream arrives: so long the sender's kernel repeats it (the states 4 and 11 of a connection).
     * Measured only where something holds it back. The stream leads to the node, or to its host's sshd.
     */
    private Duration end(Link link, Duration patience) throws IOException {
        if (filterings.apply(link).lateEnd().isZero()) {
            return Duration.ZERO;
        }
        String to = "/dev/tcp/" + address(link.to()) + "/";
        int node = network.address(link.from(), link.to()).getPort();
        int daemon = hosts.apply(link.to()).ssh().daemonPort();
        String script = "{ exec 3<>" + to + node + " || exec 3<>" + to + daemon + " || exit 1; } 2>/dev/null; "
                + "inode=$(readlink /proc/$$/fd/3); inode=${inode//[^0-9]/}; "
                + "line=$(grep -h \" $inode \" /proc/net/tcp /proc/net/tcp6 | head -n 1); set -- $line; "
                // What has arrived and was not read makes a reset of the end.
                + "read -r -t 1 <&3; TIMEFORMAT=%3R; time { exec 3>&-; "
                + "for ((i = 0; i < " + patience.toMillis() / 20 + "; i++)); do "
                + "grep -qE \" $2 $3 0[4B] \" /proc/net/tcp /proc/net/tcp6 || break; sleep 0.02; done; }";
        String seconds = hosts.apply(link.from())
                .ssh()
                .execute("bash -c " + SshConnection.quote(script))
                .text();
        return seconds.matches("\\d{1,6}[.,]\\d{3}")
                ? Duration.ofMillis(Long.parseLong(seconds.replaceAll("\\D", "")))
                : Duration.ZERO;
    }

    /** How many bytes the peer's packets had that were let through. */
    public long passed(Link link) throws IOException {
        return count(link, counter(link, Firewall::passed))[1];
    }

    private long probed(Link link) throws IOException {
        return count(link, counter(link, Firewall::probed))[0];
    }

    private long late(Link link) throws IOException {
        return count(link, counter(link, Firewall::late))[0];
    }

    /** Datagrams with a wrong checksum, whoever sent them: the kernel's own count, of IPv4 and IPv6. */
    private long damaged(Link link) throws IOException {
        long[] both = count(
                link,
                "echo $(grep ^Udp: /proc/net/snmp | tail -n 1 | cut -d\" \" -f8)"
                        + " $(sed -n \"s/^Udp6InCsumErrors[[:space:]]*//p\" /proc/net/snmp6 | grep . || echo 0)");
        return both[0] + both[1];
    }

    /** Two numbers; of a rule they are packets and bytes. */
    private long[] count(Link link, String command) throws IOException {
        String said = "";
        // While rules are changed on the host the list of them is sometimes refused.
        for (int i = 0; i < COUNT_TRIES; i++) {
            said = hosts.apply(link.to()).ssh().run(command);
            String[] numbers = said.split("\\s+", -1);
            if (numbers.length == 2) {
                return new long[] {Long.parseLong(numbers[0]), Long.parseLong(numbers[1])};
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        throw new IOException("host " + link.to() + " has no packet count for " + link.from() + ": '" + said + "'");
    }

    /** The command that reads one of the receiver's counters for the link's sender. */
    private String counter(Link link, BiFunction<Firewall, Integer, String> command) {
        return command.apply(
                hosts.apply(link.to()).firewall(), hosts.apply(link.from()).number());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
