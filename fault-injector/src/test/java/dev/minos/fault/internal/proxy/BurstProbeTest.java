package dev.minos.fault.internal.proxy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class BurstProbeTest {
    private static final Duration DELAY = Duration.ofMillis(50);

    /** A sender may lose its processor while the end is on its way. That must not shorten the delay that is measured. */
    @Test
    void theDelayOfTheEndCountsFromTheSendersCall() throws IOException {
        Link link = new Link("n1", "n2");
        Network.Burst burst =
                Objects.requireNonNull(BurstProbe.measure(Set.of(link), new SlowEnds(), 64, Duration.ofSeconds(60))
                        .get(link));
        assertTrue(burst.arrived() && burst.endTook().compareTo(DELAY) >= 0, burst.toString());
    }

    private static final class SlowEnds implements BurstProbe.Ends {
        @Override
        public ServerSocket listen(Link link) throws IOException {
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        }

        @Override
        public Socket connect(Link link, ServerSocket listening, Duration patience) throws IOException {
            return new Socket(listening.getInetAddress(), listening.getLocalPort()) {
                @Override
                public void shutdownOutput() throws IOException {
                    long due = System.nanoTime() + DELAY.toNanos();
                    while (System.nanoTime() - due < 0) {
                        LockSupport.parkNanos(due - System.nanoTime());
                    }
                    super.shutdownOutput();
                }
            };
        }
    }
}
