package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class DebounceTest {
    private final BlockingQueue<Long> runs = new LinkedBlockingQueue<>();

    private Debounce after(Duration quiet) {
        return new Debounce(quiet, () -> runs.add(System.nanoTime()));
    }

    @Test
    void theTaskIsDoneOnceAfterEachLull() throws InterruptedException {
        Duration quiet = Duration.ofMillis(5);
        Debounce debounce = after(quiet);
        for (int i = 0; i < 20; i++) {
            long before = System.nanoTime();
            debounce.signal();
            Long run = runs.poll(1, TimeUnit.MINUTES);
            assertNotNull(run);
            assertTrue(run - before >= quiet.toNanos());
        }
        assertEquals(0, runs.size());
    }

    @Test
    void aSignalPutsItOff() throws InterruptedException {
        Duration quiet = Duration.ofMillis(40);
        Debounce debounce = after(quiet);
        long second;
        Long run;
        do {
            debounce.signal();
            long half = System.nanoTime() + quiet.toNanos() / 2;
            while (System.nanoTime() - half < 0) {
                Thread.onSpinWait();
            }
            second = System.nanoTime();
            debounce.signal();
            run = runs.poll(1, TimeUnit.MINUTES);
            assertNotNull(run);
            // On a busy machine the second signal may have come too late.
        } while (run - second < 0);
        assertTrue(run - second >= quiet.toNanos());
    }

    @Test
    void amongSignalsNothingIsDone() {
        Debounce debounce = after(Duration.ofMinutes(1));
        for (int i = 0; i < 1000; i++) {
            debounce.signal();
        }
        assertEquals(0, runs.size());
    }
}
