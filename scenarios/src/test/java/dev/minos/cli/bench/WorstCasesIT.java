package dev.minos.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That every worst case runs and is measured, at a hundredth of its size; not how fast it is. */
@TakesLong
final class WorstCasesIT {
    @Test
    void smallWritesAreAcknowledgedBesideEveryCase(@TempDir Path directory) throws Exception {
        try (MinosCluster cluster = new MinosCluster(1, directory, new byte[1])) {
            cluster.start();
            Duration time = Duration.ofMillis(200);

            List<SmallWrites.Figures> cases = new WorstCases(cluster, time, 100, line -> {}).run(time);

            assertEquals(12, cases.size());
            for (SmallWrites.Figures figures : cases) {
                assertEquals(0, figures.failed(), figures::toString);
                assertTrue(0 < figures.p50Millis() && figures.p99Millis() <= figures.maxMillis(), figures::toString);
            }
        }
    }
}
