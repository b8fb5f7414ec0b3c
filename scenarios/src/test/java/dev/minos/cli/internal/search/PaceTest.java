package dev.minos.cli.internal.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PaceTest {
    @Test
    void oneLongStallDoesNotLengthenTheEpisodesButTwoDo() {
        Pace pace = new Pace(3_000);
        pace.add(16_000);
        assertEquals(Duration.ofSeconds(3), pace.failover());
        pace.add(9_000);
        assertEquals(Duration.ofSeconds(9), pace.failover());
    }
}
