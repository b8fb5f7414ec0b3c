package dev.minos.checker.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.internal.dispatch.Stopwatch.Times;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class StopwatchTest {
    /** Every look at this clock is a second after the last, as on a machine with much else to do; it begins below 0. */
    private final AtomicLong seconds = new AtomicLong(-2);

    @Test
    void explainingNeverTakesLongerThanEverything() {
        Stopwatch clock = new Stopwatch(seconds::getAndIncrement);
        clock.decided();
        clock.decided();
        assertEquals(new Times(3, 1), clock.read());
        assertEquals(new Times(4, 2), clock.read());
    }

    @Test
    void whatIsNotExplainedTakesNoTimeToExplain() {
        assertEquals(new Times(1, 0), new Stopwatch(seconds::getAndIncrement).read());
    }
}
