package dev.minos.fault.ssh.internal;

import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How a host drops, refuses and holds back what its peers send, and counts what it lets through, as shell commands. It is
 * the receiver who does it, so the sender notices nothing and a cut of one direction leaves the other alone. Peers are
 * numbered by their place in the list.
 */
public interface Firewall {
    /** Nothing listens there; that a datagram arrives, or a connection is refused, is all that is counted. */
    int DISCARD_PORT = 9;

    /** A segment that is longer carries data; a bare one, with all its options, does not get there. */
    int BARE_BYTES = 120;

    String install(List<InetAddress> peers);

    /** Does this to the peer from now on, and nothing else. */
    String treat(int peer, Filtering filtering);

    /** Prints how many packets and how many bytes of the peer have been let through. */
    String passed(int peer);

    /** Returns the command that counts the peer's probes that were let through: its datagrams to the discard port. */
    String probed(int peer);

    /** Returns the command that counts the peer's connections to the discard port that a fault has reset. */
    String reset(int peer);

    /** Returns the command that counts the peer's datagrams that arrived after one that was sent later. */
    String late(int peer);

    /** What would have to be there so that the trouble can be brought about, or be seen; null when nothing is missing. */
    default @Nullable String lacks(Trouble trouble) {
        return null;
    }

    /** Takes away all of it. */
    String remove();

    /** Finds out what the host has. */
    static Firewall of(Shell ssh, String name, List<InetAddress> peers) throws IOException {
        if (ssh.execute("nft list tables").code() == 0) {
            return new Nft(name);
        }
        boolean legacy =
                ssh.execute("iptables -w -nL INPUT && iptables-save --version").code() == 0;
        if (legacy && peers.stream().noneMatch(Inet6Address.class::isInstance)) {
            return new Iptables(name.toUpperCase(Locale.ROOT), peers);
        }
        throw new IOException(ssh.label() + ": user " + ssh.execute("id -un").text()
                + " can use neither nft nor iptables: apt-get install nftables, and log in as root");
    }
}
