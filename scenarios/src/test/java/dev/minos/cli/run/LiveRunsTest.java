package dev.minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LiveRunsTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("some.yaml", """
            name: some
            description: A run that is watched.
            nodes: 1
            workload: {keys: 1, clients: [{count: 1, rate: 1, mix: {write: 1, consistent-read: 1}}]}
            time: 1s
            expect: {consistent: linearizable}
            """);

    private final LiveRuns live = new LiveRuns(
            new Suite("some", "", List.of(SCENARIO)), 1, Path.of("runs"), new Secrets(Stream.of("sword\"fish")));

    private JsonNode state() throws IOException {
        return new ObjectMapper().readTree(live.state());
    }

    @Test
    void secretsAreMasked() throws IOException {
        live.ended(new RunResultBuilder(SCENARIO, Path.of("runs"))
                .ended(Conclusion.UNKNOWN, Cause.INTERRUPTED, "n1 rejects sword\"fish again.")
                .build());
        live.over();

        assertEquals("n1 rejects *** again.", state().path("sentence").asText());
        assertFalse(live.state().contains("sword"), live.state());
    }

    @Test
    void theStateSaysThatTheRunIsStopping() throws IOException {
        assertFalse(state().path("stopping").asBoolean());
        live.stop();
        assertTrue(state().path("stopping").asBoolean());
    }

    @Test
    void scenariosThatNeverBeganDoNotCountAsReached() throws IOException {
        LiveRuns suite = new LiveRuns(
                new Suite(
                        "all",
                        "",
                        List.of(SCENARIO, SCENARIO.following("other", SCENARIO.plan(), Duration.ofSeconds(1)))),
                1,
                Path.of("runs"),
                Secrets.NONE);
        for (int i = 0; i < 2; i++) {
            suite.ended(new RunResultBuilder(SCENARIO, Path.of("runs"))
                    .ended(Conclusion.UNKNOWN, Cause.INTERRUPTED, "")
                    .build());
        }
        suite.over();

        assertEquals(
                1, new ObjectMapper().readTree(suite.state()).path("number").asInt());
    }
}
