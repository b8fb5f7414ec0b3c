package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.minos.kv.raft.ConsistentReads;
import dev.minos.kv.raft.Interference;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.store.StoreLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;

final class RatisKeysTest {
    /** Each of these would acknowledge what is on no disk, which shows only when the power fails. */
    @Test
    void whatIsAcknowledgedIsOnTheDisk() {
        RaftSettings settings = new RaftSettings(
                Path.of("data"),
                1,
                1 << 20,
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                1000,
                1 << 20,
                Duration.ofSeconds(5),
                ConsistentReads.READ_INDEX,
                StoreLimits.DEFAULT,
                InstantSource.system(),
                Interference.NONE,
                null,
                RaftSettings.safeLeaderLease(Duration.ofMillis(500)));
        RaftProperties keys = RatisKeys.of(settings, new InetSocketAddress("127.0.0.1", 1), 0);
        assertFalse(RaftServerConfigKeys.Log.unsafeFlushEnabled(keys));
        assertFalse(RaftServerConfigKeys.Log.asyncFlushEnabled(keys));
        assertFalse(RaftServerConfigKeys.Log.appendEntriesComposeEnabled(keys));
    }
}
