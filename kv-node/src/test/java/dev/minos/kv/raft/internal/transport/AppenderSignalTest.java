package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AppenderSignalTest {
    @Test
    void signalsBeforeAWaitEndThatWaitAndNoOther() throws InterruptedException {
        AppenderSignal signal = new AppenderSignal();
        signal.signal();
        signal.signal();
        assertTrue(signal.await(1, TimeUnit.MINUTES));
        assertFalse(signal.await(1, TimeUnit.MILLISECONDS));
    }
}
