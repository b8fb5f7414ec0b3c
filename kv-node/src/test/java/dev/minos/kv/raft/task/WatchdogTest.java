package dev.minos.kv.raft.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.apache.ratis.util.OpenCloseState;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
    @Test
    void aThreadThatOutlivesItsLogIsNoFailureOfTheNode() throws IOException {
        OpenCloseState log = new OpenCloseState("n1@group-1-SegmentedRaftLog");
        assertFalse(Watchdog.isDueToClosedLog(failureOf(log)), "a log that was never opened");
        log.open();
        log.close();
        assertTrue(Watchdog.isDueToClosedLog(failureOf(log)));
    }

    private static Throwable failureOf(OpenCloseState log) {
        return new RuntimeException("uncaught", assertThrows(IllegalStateException.class, log::assertOpen));
    }
}
