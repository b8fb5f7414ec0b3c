package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunOrigin;
import dev.minos.system.LogRules;
import dev.minos.system.SystemUnderTest;
import dev.minos.testing.harness.MapStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run without end, of one node on another host: its log is here only when it has been fetched. */
final class NodeFailuresTest {
    private static final LogRules RULES = LogRules.general()
            .with(
                    List.of(),
                    List.of(new LogRules.Allowed(Pattern.compile("disk"), Set.of("disk-full"), true, "it is full")));

    private final List<String> log = new ArrayList<>(List.of("ready"));
    private final List<NodeProcess.Exit> exits = new ArrayList<>();
    private final List<ProcessEvent> events = new ArrayList<>();
    private final RunState state = new RunState();
    private long nanos;
    private Duration fetching = Duration.ZERO;
    private SystemUnderTest system;
    private NodeFailures failures;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        RunDirectory directory = new RunDirectory(home);
        Path copy = Files.createDirectories(directory.nodes().resolve("n1")).resolve("node.log");
        system = new MapStore(1) {
            @Override
            public LogRules logRules() {
                return RULES;
            }

            @Override
            public List<NodeProcess.Exit> crashes() {
                return List.copyOf(exits);
            }

            @Override
            public void fetchLogs() throws IOException {
                nanos += fetching.toNanos();
                Files.write(copy, log);
            }
        };
        RunOrigin origin = new RunOrigin(1, "soak", "run", false);
        Scenario soak = ScenarioFile.parse("soak.yaml", """
                name: soak
                description: Runs until it is stopped.
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                endless: true
                schedule: [{fault: kill one, for: 5s}, {wait: 10s}]
                expect: {consistent: linearizable}
                """);
        failures = new NodeFailures(
                new RunFacts(soak, origin, directory, Instant.EPOCH, () -> nanos), system, state, node -> events);
    }

    @Test
    void aCrashInTheLogEndsItAfterAMinute() {
        log.add("panic: no");
        assertFalse(endsAt(1));
        assertFalse(endsAt(60));
        assertTrue(endsAt(61));
    }

    @Test
    void aCrashInTheLogCountsWhenASignalComesFirst() throws Exception {
        log.add("panic: no");
        assertFalse(endsAt(1));
        assertEquals(List.of("the log of n1 reports a crash, line 2: panic: no"), stopped());
    }

    @Test
    void aSlowLookDoesNotPutOffTheNextOne() throws Exception {
        fetching = Duration.ofSeconds(2);
        assertFalse(endsAt(1));
        log.add("panic: no");
        assertFalse(endsAt(4));
        assertEquals(List.of("the log of n1 reports a crash, line 2: panic: no"), stopped());
    }

    @Test
    void eachLineHasItsOwnMinuteToBeExcused() {
        log.add("panic: disk");
        assertFalse(endsAt(1));
        events.add(new ProcessEvent(Kind.FAULT_HERE, 0, 0, 1, "disk-full n1"));
        log.add("panic: no");
        assertFalse(endsAt(61));
    }

    @Test
    void neitherWhatWasExcusedLaterCountsNorWhatTheSignalDid() throws Exception {
        log.add("panic: disk");
        assertFalse(endsAt(1));
        events.add(new ProcessEvent(Kind.FAULT_HERE, 0, 0, 1, "disk-full n1"));
        state.interrupt();
        log.add("panic: interrupted");
        assertFalse(endsAt(2));
        exits.add(new NodeProcess.Exit("n1", 4711, 130, false));
        assertEquals(List.of(), stopped());
    }

    @Test
    void aNodeThatEndedIsQuotedFromTheLogOnItsHost() throws Exception {
        log.add("farewell");
        exits.add(new NodeProcess.Exit("n1", 4711, 1, false));
        assertTrue(endsAt(1));
        assertEquals(List.of("node n1 crashed with exit code 1 (the end of its log: farewell)"), stopped());
    }

    private boolean endsAt(int second) {
        nanos = Duration.ofSeconds(second).toNanos();
        return failures.isReasonToEnd();
    }

    private List<String> stopped() throws IOException, InterruptedException {
        state.interrupt();
        system.fetchLogs();
        return failures.atTheEnd(system.crashes()).stream()
                .map(crash -> crash.clause().sentence())
                .toList();
    }
}
