package dev.minos.testbed.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.check.CheckCommand;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testing.harness.FakeSystem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Whole runs against stores whose bug can hide behind a weaker mode, another failure, or clients that never race. */
final class HiddenBugsTest {
    private static final Scenario REGISTERS = ScenarioFile.parse("registers.yaml", """
            name: registers
            description: Ends after enough writes.
            nodes: 3
            workload: {keys: 2, clients: [{count: 3, rate: 300, mix: {write: 1, consistent-read: 1}}]}
            warm-up: 0s
            time: 1ms
            schedule: [{wait: 1ms, until: {writes: 60, within: 60s}}]
            quiet: 0s
            recover-within: 60s
            expect: {consistent: linearizable}
            """);

    private final Map<String, String> values = new HashMap<>();
    private final Set<String> swappedOut = new HashSet<>();
    private int attempts;
    private boolean hasErred;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aLossThatStaleReadsDoNotShowFailsTheRunAndEveryRecheck() throws Exception {
        RunResult result = run(
                ScenarioBuilder.of(REGISTERS, draft -> draft.expectations = Map.of("consistent", Expectation.ANY)),
                (node, request) -> "consistent".equals(request.mode()) && WriteOnceKeys.includes(request.key())
                        ? Reply.ok(null, -1, null)
                        : serve(request.key(), request));
        assertEquals(Cause.LOST_WRITES, result.cause(), result.sentence());
        String loss = result.lostWrites().count() + " acknowledged writes lost";
        assertCheckFails(loss, directory.toString());
        assertCheckFails(loss, directory.toString(), "--model=kv");

        // Releases before 0.3.0 stored no observations.
        ObjectMapper json = new ObjectMapper();
        Path verdict = directory.resolve("verdict.json");
        json.writeValue(verdict.toFile(), ((ObjectNode) json.readTree(verdict.toFile())).without("observations"));
        assertCheckFails(loss, directory.toString());
    }

    @Test
    void aViolationDoesNotHideThatTheReplicasDiffer() throws Exception {
        RunResult result = run(REGISTERS, (node, request) -> serve(node + request.key(), request));
        assertEquals(Cause.ANOMALY, result.cause(), result.sentence());
        assertTrue(result.verdict().notes().has(Clause.Kind.DIVERGED), result.sentence());
        assertTrue(result.sentence().contains("replicas"), result.sentence());
    }

    /** The run ends as soon as it has had the races that the scenario asks for. */
    @Test
    void theScenarioForContentionFindsACasThatIsNotAtomic() throws Exception {
        Scenario contended = ScenarioBuilder.of(
                Catalogue.scenario("contended").orElseThrow(),
                draft -> draft.timing =
                        new Timing(Duration.ZERO, Duration.ofMillis(1), Duration.ZERO, Duration.ofSeconds(60), false));
        RunResult result = run(contended, (node, request) -> {
            // The latency lets the requests overlap.
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            return request instanceof Request.Cas cas ? swap(cas) : serve(request.key(), request);
        });
        assertEquals(Cause.ANOMALY, result.cause(), result.sentence());
        // Ordinary clients race too, but only in a few of their attempts.
        long races = result.verdict().conditions().reached().counts().getOrDefault("cas-race", 0L);
        assertTrue(races >= 50 && races > attempts / 5, races + " races in " + attempts + " attempts");
    }

    /** The first compare-and-set that loses to another one succeeds too. */
    private synchronized Reply swap(Request.Cas cas) {
        attempts++;
        if (!Objects.equals(cas.expected(), values.get(cas.key()))) {
            if (hasErred || !swappedOut.contains(cas.expected())) {
                return Reply.mismatch(null, -1, null);
            }
            hasErred = true;
        }
        swappedOut.add(cas.expected());
        values.put(cas.key(), cas.value());
        return Reply.ok(null, -1, null);
    }

    private synchronized Reply serve(String key, Request request) {
        if (request instanceof Request.Read) {
            return Reply.ok(values.get(key), -1, null);
        }
        if (request instanceof Request.Write write) {
            values.put(key, write.value());
        }
        return Reply.ok(null, -1, null);
    }

    private RunResult run(Scenario scenario, BiFunction<String, Request, Reply> server) throws Exception {
        Store store = new Store(server);
        Fitting fitting = new Fitting(store.readModes(), store.capabilities(), Set.of());
        return TestbedProperties.run(fitting.of(scenario).scenario(), store, 1, directory);
    }

    private static void assertCheckFails(String words, String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine check = new CommandLine(new CheckCommand()).setOut(new PrintWriter(out));
        assertEquals(1, check.execute(arguments), out::toString);
        assertTrue(out.toString().contains(words), out::toString);
    }

    private static final class Store extends FakeSystem implements BoundedLag {
        private final BiFunction<String, Request, Reply> server;

        Store(BiFunction<String, Request, Reply> server) {
            super("hidden", 3);
            this.server = server;
            declaring(Set.of(Capability.CAS));
        }

        @Override
        protected Reply serve(String node, Request request) {
            return server.apply(node, request);
        }

        @Override
        public Duration longestLag() {
            return Duration.ofMillis(300);
        }
    }
}
