package dev.minos.fault.ssh.internal;

import dev.minos.fault.internal.language.Trouble;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A chain of its own, before everything else in INPUT, and one for what is done to each peer; IPv4 only. */
record Iptables(String chain, List<InetAddress> peers) implements Firewall {
    /** As iptables-save writes it. */
    private static final String PROBE = " -p udp -m udp --dport " + DISCARD_PORT;

    private static final String CONNECTION = " -p tcp -m tcp --dport " + DISCARD_PORT;

    @Override
    public String install(List<InetAddress> all) {
        StringBuilder script = new StringBuilder("iptables -w -N " + chain);
        for (int i = 0; i < peers.size(); i++) {
            String rule = " && iptables -w -A " + chain + from(i);
            script.append(" && iptables -w -N ").append(fault(i));
            script.append(rule)
                    .append(" -j ")
                    .append(fault(i))
                    .append(rule)
                    .append(rule)
                    .append(PROBE);
        }
        return script + " && iptables -w -I INPUT -j " + chain;
    }

    private String fault(int peer) {
        return chain + "-" + peer;
    }

    private String from(int peer) {
        return " -s " + peers.get(peer).getHostAddress();
    }

    /** All at once: to name a chain empties it. */
    @Override
    public String treat(int peer, Filtering filtering) {
        StringBuilder table = new StringBuilder("*filter\\n:" + fault(peer) + " - [0:0]\\n");
        for (String rule : rules(filtering)) {
            table.append("-A ").append(fault(peer)).append(rule).append("\\n");
        }
        return "printf '" + table + "COMMIT\\n' | iptables-restore -w --noflush";
    }

    private static List<String> rules(Filtering filtering) {
        return switch (filtering.kind()) {
            case CUT -> List.of(" -j DROP");
            case STALL ->
                List.of(
                        " ! -p tcp -j DROP",
                        " -p tcp -m tcp --tcp-flags FIN FIN -j DROP",
                        " -p tcp -m tcp --tcp-flags PSH PSH -j DROP",
                        " -m length --length " + (BARE_BYTES + 1) + ":65535 -j DROP");
            case RESET ->
                List.of(
                        " ! -p tcp -j DROP",
                        " -p tcp -m tcp --tcp-flags RST RST -j RETURN",
                        CONNECTION,
                        " -p tcp -j REJECT --reject-with tcp-reset");
            case PASS -> List.of();
        };
    }

    @Override
    public String passed(int peer) {
        return counter(chain + from(peer) + "/32");
    }

    @Override
    public String probed(int peer) {
        return counter(chain + from(peer) + "/32" + PROBE);
    }

    @Override
    public String reset(int peer) {
        return counter(fault(peer) + CONNECTION);
    }

    /** It remembers nobody, and so sees none. */
    @Override
    public String late(int peer) {
        return "echo 0 0";
    }

    @Override
    public @Nullable String lacks(Trouble trouble) {
        boolean ordered = trouble instanceof Trouble.Packets packets && packets.mishap() == Trouble.Mishap.REORDER;
        return ordered || trouble instanceof Trouble.SlowClose
                ? "iptables cannot track single streams: apt-get install nftables"
                : null;
    }

    private static String counter(String rule) {
        return "iptables-save -c | sed -n 's/^\\[\\([0-9]*\\):\\([0-9]*\\)\\] -A " + rule.replace("/", "\\/")
                + "$/\\1 \\2/p'";
    }

    @Override
    public String remove() {
        StringBuilder script =
                new StringBuilder("iptables -w -D INPUT -j " + chain + "; iptables -w -F " + chain + "; ");
        for (int i = 0; i < peers.size(); i++) {
            script.append("iptables -w -F " + fault(i) + "; iptables -w -X " + fault(i) + "; ");
        }
        return script + "iptables -w -X " + chain;
    }
}
