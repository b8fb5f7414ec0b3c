package dev.minos.testbed.minos;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.LogRules;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MinosLogRulesTest {
    private static final String ACCEPT =
            "level=error at=listener msg=\"XNIO001009: Failed to accept a connection on QueuedNioTcpServer2@1\" error=\"";

    @Test
    void aListenerThatIsClosedIsNoCrashAndOneThatFailsIs() {
        LogRules rules = MinosLogRules.rules();
        assertFalse(rules.isCrash(ACCEPT + "java.nio.channels.ClosedChannelException: null\"", Set.of(), Set.of()));
        assertFalse(rules.isCrash(
                "level=error at=nio msg=\"XNIO000011: Task QueuedNioTcpServer2$$Lambda failed with an exception\""
                        + " error=\"java.util.concurrent.RejectedExecutionException: XNIO007007: Thread is terminating\"",
                Set.of(),
                Set.of()));
        assertTrue(rules.isCrash(ACCEPT + "java.io.IOException: Too many open files\"", Set.of(), Set.of()));
    }

    /** Shortened from {@code standard --seed 226}; see docs/findings/README.md. */
    @Test
    void anAnswerThatRatisDropsWhileItStepsDownIsNoCrashAndOtherErrorsOfApplyingAre() {
        String line = "level=error at=StateMachineUpdater msg=\"Exception while n2: applying txn index=812\""
                + " error=\"java.lang.IllegalStateException: available = -1 < 0\""
                + " stack=\"org.apache.ratis.util.ResourceSemaphore.release(ResourceSemaphore.java:51)"
                + " < org.apache.ratis.server.impl.PendingRequests$RequestMap.remove(PendingRequests.java:176)\"";
        LogRules rules = MinosLogRules.rules();
        assertFalse(rules.isCrash(line, Set.of(), Set.of()));
        assertTrue(rules.isCrash(line.replace("available = -1 < 0", "permits = 9 > limit = 8"), Set.of(), Set.of()));
        assertTrue(rules.isCrash(line.replace("RequestMap.remove", "RequestMap.tryAcquire"), Set.of(), Set.of()));
    }
}
