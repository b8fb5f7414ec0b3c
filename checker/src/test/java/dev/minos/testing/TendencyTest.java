package dev.minos.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class TendencyTest {
    private static Tendency missing(int seeds) {
        AtomicInteger calls = new AtomicInteger();
        return new Tendency("sample", seed -> assertTrue(calls.incrementAndGet() > seeds));
    }

    @Test
    void eachTendencyMayMissFourSeeds() throws Exception {
        Tendency.assertForMostSeeds(missing(4), missing(4));
        AssertionError failure =
                assertThrows(AssertionError.class, () -> Tendency.assertForMostSeeds(missing(0), missing(5)));
        assertTrue(failure.toString().contains("sample: 35 of 40 seeds"), failure::toString);
    }

    @Test
    void anExceptionIsNoMiss() {
        Tendency broken = new Tendency("sample", seed -> {
            throw new IOException("broken");
        });
        assertThrows(IOException.class, () -> Tendency.assertForMostSeeds(broken));
    }
}
