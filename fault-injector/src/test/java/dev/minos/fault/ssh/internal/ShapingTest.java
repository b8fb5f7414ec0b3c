package dev.minos.fault.ssh.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.LinkFault;
import dev.minos.fault.internal.language.Trouble;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShapingTest {
    @Test
    void delaysAddTheLowestRateCountsAndEitherChanceStrikes() {
        Shaping shaping = of(
                "slow n1 100ms jitter 10ms",
                "slow n1 50ms",
                "throttle n1 9000B/s",
                "throttle n1 500B/s",
                "lose n1 50%",
                "lose n1 50%",
                "duplicate n1 0.5%");
        assertEquals(500, shaping.bytesPerSecond());
        assertEquals("netem limit 100000 delay 150000us 10000us loss 75.00% duplicate 0.50%", shaping.netem());
        assertTrue(shaping.needsNetem());
    }

    @Test
    void packetsAreOvertakenByThoseThatGoAtOnce() {
        assertEquals(
                "netem limit 100000 delay 10000us reorder 80.00%",
                of("reorder n1 20%").netem());
        assertEquals(
                "netem limit 100000 delay 200000us 0us corrupt 1.00% reorder 20.00%",
                of("reorder n1 20%", "slow n1 200ms", "corrupt n1 1%").netem());
    }

    @Test
    void theHardestOfAllTroublesIsDoneToWhatArrives() {
        assertEquals(
                Filtering.Kind.STALL,
                filtering("reset n1", "stall n1", "slow n1 1s").kind());
        assertEquals(Filtering.Kind.CUT, filtering("cut n1", "stall n1").kind());
        assertEquals(
                Duration.ofSeconds(3),
                filtering("slow-close n1 1s", "slow-close n1 2s").lateEnd());
        assertEquals(Filtering.NONE, filtering("slow n1 1s", "lose n1 1%"));
    }

    private static Filtering filtering(String... lines) {
        return Filtering.of(troubles(lines));
    }

    @Test
    void aThrottleAloneNeedsNoNetemAndACutNothing() {
        assertFalse(of("throttle n1 500B/s").needsNetem());
        assertFalse(of("throttle n1 500B/s").isNone());
        assertTrue(of("cut n1").isNone());
        assertTrue(of().isNone());
    }

    private static Shaping of(String... lines) {
        return Shaping.of(troubles(lines));
    }

    private static List<Trouble> troubles(String... lines) {
        return Stream.of(lines)
                .map(line -> ((LinkFault) Fault.parse(line)).trouble())
                .toList();
    }
}
