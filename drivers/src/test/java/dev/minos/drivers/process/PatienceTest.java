package dev.minos.drivers.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PatienceTest {
    private final Patience patience = new Patience(Duration.ofSeconds(10));

    @Test
    void onlyAProgramThatTheStartWaitsForAndThatNeverRespondedHasTheShortLimit() {
        assertEquals(Duration.ofSeconds(60), patience.forInit());
        patience.awaited();
        assertEquals(Duration.ofSeconds(10), patience.forInit());
        patience.succeeded("init", Duration.ofSeconds(1));
        assertEquals(Duration.ofSeconds(60), patience.forInit());
    }

    @Test
    void theWaitForAFirstRequestGrowsUntilOneHasSucceeded() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            seconds.add(patience.forFirst("read").toSeconds());
            patience.missed("read", patience.forFirst("read"));
        }
        assertEquals(List.of(4L, 8L, 16L, 32L, 60L, 60L), seconds);
        assertEquals(Duration.ofSeconds(4), patience.forFirst("write"));

        patience.succeeded("read", Duration.ofMillis(1500));
        patience.missed("read", Duration.ofSeconds(6));
        assertEquals(Duration.ofSeconds(6), patience.forFirst("read"));
        patience.succeeded("read", Duration.ofMillis(2));
        assertEquals(Duration.ofSeconds(1), patience.forFirst("read"));
        patience.succeeded("read", Duration.ofSeconds(10));
        assertEquals(Duration.ofSeconds(1), patience.forFirst("read"), "that request has waited for the store");
    }
}
