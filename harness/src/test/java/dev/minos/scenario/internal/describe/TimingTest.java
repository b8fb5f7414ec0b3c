package dev.minos.scenario.internal.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimingTest {
    @ParameterizedTest
    @CsvSource({"PT1S, PT30S", "PT15S, PT30S", "PT2M, PT2M"})
    void aStoreThatMayRecoverSlowlyMayDoSoInTheEndToo(Duration recover, Duration settle) {
        Timing timing = new Timing(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO, recover, false);
        assertEquals(settle, timing.settleWithin());
    }
}
