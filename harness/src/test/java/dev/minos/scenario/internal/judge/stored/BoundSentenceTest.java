package dev.minos.scenario.internal.judge.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.StalenessBound;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundSentenceTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "minos |              | 2100  | HOLDS    | no default read was staler than the 2.1 s lease",
                "minos | leader-lease | 60000 | VIOLATED | a default read was staler than the 60 s lease (set by the scenario's leader-lease)",
                "etcd  |              | 30    | UNKNOWN  | it is unknown whether a default read was staler than the 0.03 s bound (the system's claim)",
            })
    void namesTheResultTheBoundAndItsSource(
            String system, String option, long millis, StalenessBound.Status status, String sentence, @TempDir Path run)
            throws IOException {
        Files.writeString(
                run.resolve("run.json"),
                "{\"scenario\": \"s\", \"system\": \"%s\", \"nodeOptions\": [\"%s\"]}".formatted(system, option));
        StalenessBound bound = new StalenessBound(Duration.ofMillis(millis), status, null);
        assertEquals(sentence, RunInfo.read(run).boundSentence("default", bound));
    }
}
