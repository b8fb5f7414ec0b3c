package dev.minos.fault.ssh.internal;

import dev.minos.fault.ssh.SshConnection;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;

/** A table of its own, with two chains for each peer: what is done to it, and what is counted of the rest. */
record Nft(String table) implements Firewall {
    /** With its header, a datagram of one byte, and one of two. */
    private static final int FIRST = 9;

    private static final int SECOND = 10;

    @Override
    public String install(List<InetAddress> peers) {
        StringBuilder script = new StringBuilder("add table inet " + table + "; add chain inet " + table
                + " input { type filter hook input priority -200; }; ");
        for (int i = 0; i < peers.size(); i++) {
            for (String counter : List.of("passed", "probed", "reset", "late")) {
                script.append(add("counter", counter + i));
            }
            // Who has sent the second of two datagrams; whose end of a stream is held back, and whose was.
            script.append(add("set", "seconds" + i + " { type inet_service; flags dynamic,timeout; timeout 1s; }"));
            String streams = " { type inet_service . inet_service; flags dynamic,timeout; timeout 60s; }";
            script.append(add("set", "held" + i + streams)).append(add("set", "ended" + i + streams));
            script.append(add("chain", "fault" + i)).append(add("chain", "peer" + i));
            count(script, i);
            InetAddress peer = peers.get(i);
            String family = peer instanceof Inet6Address ? "ip6" : "ip";
            script.append(add("rule", "input " + family + " saddr " + peer.getHostAddress() + " jump peer" + i));
        }
        return nft(script.toString());
    }

    private void count(StringBuilder script, int peer) {
        String rule = "peer" + peer + " ";
        String probe = rule + "udp dport " + DISCARD_PORT + " ";
        script.append(add("rule", rule + "jump fault" + peer))
                .append(add("rule", rule + "counter name passed" + peer))
                .append(add("rule", probe + "counter name probed" + peer))
                .append(add("rule", probe + "udp length " + SECOND + " add @seconds" + peer + " { udp sport }"))
                .append(add(
                        "rule",
                        probe + "udp length " + FIRST + " udp sport @seconds" + peer + " counter name late" + peer));
    }

    private String add(String what, String rest) {
        return "add " + what + " inet " + table + " " + rest + "; ";
    }

    @Override
    public String treat(int peer, Filtering filtering) {
        StringBuilder script = new StringBuilder("flush chain inet " + table + " fault" + peer + "; ");
        for (String rule : rules(peer, filtering)) {
            script.append(add("rule", "fault" + peer + " " + rule));
        }
        return nft(script.toString());
    }

    private static List<String> rules(int peer, Filtering filtering) {
        return switch (filtering.kind()) {
            case CUT -> List.of("drop");
            case STALL ->
                List.of(
                        "meta l4proto != tcp drop",
                        "tcp flags & (fin | psh) != 0 drop",
                        "meta length > " + BARE_BYTES + " drop");
            case RESET ->
                List.of(
                        "meta l4proto != tcp drop",
                        "tcp flags & rst != 0 return",
                        "tcp dport " + DISCARD_PORT + " counter name reset" + peer,
                        "reject with tcp reset");
            case PASS -> filtering.lateEnd().isZero() ? List.of() : lateEnds(peer, filtering);
        };
    }

    /** The first end of a stream is dropped, and its repetitions until the time is over. */
    private static List<String> lateEnds(int peer, Filtering filtering) {
        String stream = "tcp sport . tcp dport";
        return List.of(
                "tcp flags & fin != 0 " + stream + " @held" + peer + " drop",
                "tcp flags & fin != 0 " + stream + " != @ended" + peer + " add @held" + peer + " { " + stream
                        + " timeout " + filtering.lateEnd().toMillis() + "ms } add @ended" + peer + " { " + stream
                        + " timeout " + filtering.lateEnd().plusSeconds(60).toMillis() + "ms } drop");
    }

    @Override
    public String passed(int peer) {
        return counter("passed" + peer);
    }

    @Override
    public String probed(int peer) {
        return counter("probed" + peer);
    }

    @Override
    public String reset(int peer) {
        return counter("reset" + peer);
    }

    @Override
    public String late(int peer) {
        return counter("late" + peer);
    }

    private String counter(String name) {
        return "nft list counter inet " + table + " " + name
                + " | sed -n 's/.*packets \\([0-9]*\\) bytes \\([0-9]*\\).*/\\1 \\2/p'";
    }

    @Override
    public String remove() {
        return "nft delete table inet " + table;
    }

    private static String nft(String script) {
        return "nft " + SshConnection.quote(script);
    }
}
