package dev.minos.fault.ssh.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.fault.ssh.Hosts;
import dev.minos.testing.TakesLong;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that have no nft are cut by iptables. */
@Timeout(300)
final class IptablesIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void theOldPacketFilterDoesTheSame() throws Exception {
        String obstacle = Hosts.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        assumeTrue(Tools.find("iptables").isPresent(), "iptables is missing: apt-get install iptables");
        try (Hosts hosts = Hosts.start(directory, 2)) {
            Firewall old = new Iptables("MINOSTEST", List.of(InetAddress.getByName(hosts.address(1))));
            String ignored = hosts.inside(2, old.install(List.of()));
            Map<Filtering.Kind, Hosts.Talk> seen = new EnumMap<>(Filtering.Kind.class);
            for (Filtering.Kind kind : Filtering.Kind.values()) {
                ignored = hosts.inside(2, old.treat(0, new Filtering(kind, Duration.ZERO)));
                // A greeting comes from who is connected to.
                seen.put(kind, kind == Filtering.Kind.STALL ? hosts.talk(2, 1) : hosts.talk(1, 2));
            }
            assertEquals(
                    Map.of(
                            Filtering.Kind.PASS, Hosts.Talk.GREETED,
                            Filtering.Kind.RESET, Hosts.Talk.REFUSED,
                            Filtering.Kind.STALL, Hosts.Talk.MUTE,
                            Filtering.Kind.CUT, Hosts.Talk.SILENT),
                    seen);
            assertTrue(Long.parseLong(hosts.inside(2, old.passed(0)).split(" ", -1)[0]) > 0);
            assertEquals("0 0", hosts.inside(2, old.probed(0)));
            ignored = hosts.inside(2, old.remove());
            assertFalse(hosts.inside(2, "iptables-save").contains("MINOSTEST"));
            ignored = hosts.inside(2, "nft delete table ip filter");
        }
    }
}
