package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotTriggerTest {
    @ParameterizedTest
    @CsvSource({"minos, 2", "etcd, 2", "consul, 1"})
    void aStepThatAwaitsAReceiptIsOmittedIfNoLogLineShowsOne(String system, int kept) throws IOException {
        Scenario scenario = ScenarioFile.parse("s.yaml", """
                name: s
                description: A test.
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                plan: ['0s +1s on snapshot: kill it', '2s +1s on snapshot received: kill it']
                expect: {consistent: linearizable}
                """);
        assertEquals(
                scenario.plan().steps().subList(0, kept),
                Places.of(system).fitted(scenario, line -> {}).plan().steps());
    }
}
