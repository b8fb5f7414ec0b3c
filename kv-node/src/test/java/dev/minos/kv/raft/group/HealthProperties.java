package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.transport.Strain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Times are in samples, five to a second. */
final class HealthProperties {
    /** The replica never reaches the end of the log: it trails by up to 1 s, and stands still for up to 2.8 s at a time. */
    @Property
    void steadyLoadAndBriefLagNeverShowButAHangDoes(
            @ForAll @IntRange(min = 1, max = 10_000) int entriesPerSample,
            @ForAll @IntRange(min = 1, max = 5) int lag,
            @ForAll @Size(min = 1, max = 30) List<@IntRange(min = 1, max = 14) Integer> pauses) {
        Delays delays = new Delays("n0", Duration.ofMillis(700), new Strain());
        long last = (long) lag * entriesPerSample;
        long applied = 0;
        for (int pause : pauses) {
            applied = last - (long) lag * entriesPerSample;
            for (int i = 0; i < pause; i++, last += entriesPerSample) {
                delays.sample(last, applied, Map.of("n0", last));
                assertTrue(delays.commits());
            }
        }
        for (int i = 0; i < 16; i++) {
            delays.sample(last, applied, Map.of("n0", last));
        }
        assertFalse(delays.commits());
    }
}
