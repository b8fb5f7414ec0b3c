package dev.minos.drivers;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.drivers.StandIn.Behaviour;
import dev.minos.drivers.StandIn.Step;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.scenario.Cause;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Rig;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What every driver must do with the same misbehaving store. The drivers run side by side, because they mostly wait. */
final class DriverContractIT {
    private static final Set<String> WITH_REDIRECTS = Set.of("http", "redis");
    private static final Step SILENCE = new Step(Behaviour.NEVER_ANSWER, 0);
    private static final Step REFUSAL = new Step(Behaviour.REFUSE, 0);

    /** A driver needs about a second. The rest is for a loaded machine. */
    private static final Duration RECOVERY = Duration.ofSeconds(8);

    private static final String SCENARIO = """
            name: contract
            description: One client, and no faults but those of the store's own.
            nodes: 1
            workload:
              keys: 1
              timeout: 300ms
              clients: [{count: 1, rate: 100, mix: {write: 1, consistent-read: 2}}]
            warm-up: 0s
            time: 500ms
            quiet: 0s
            recover-within: 10s
            expect: {consistent: linearizable}
            """;

    @TempDir
    private Path directory = Path.of("");

    private interface Contract {
        void check(String driver, RunResult result, StandIn store) throws Exception;
    }

    @Test
    void theContractCoversEveryDriver() throws Exception {
        Set<String> drivers = new TreeSet<>();
        new ObjectMapper()
                .readTree(Path.of("../systems/system.schema.json").toFile())
                .at("/properties/driver/enum")
                .forEach(name -> drivers.add(name.asText()));
        assertEquals(drivers, StandInServer.FILES.keySet());
    }

    @Test
    void aStoreThatPausesRefusesAndAnswersLatePasses() {
        passes(List.of(new Step(Behaviour.PAUSE, 400), REFUSAL, new Step(Behaviour.ANSWER_LATE, 400), SILENCE));
    }

    @Test
    void aResponseThatBreaksOffShowsNothing() {
        passes(List.of(new Step(Behaviour.BREAK_OFF, 0)));
    }

    /** A client must not learn from the store's delays to wait for longer. */
    @Test
    @TakesLong
    void aStoreThatAnswersEverLaterPasses() {
        Step late = new Step(Behaviour.ANSWER_LATE, 850);
        Step later = new Step(Behaviour.ANSWER_LATE, 3100);
        Step served = new Step(Behaviour.SERVE, 0);
        passes(List.of(SILENCE, late, served, SILENCE, later, served, SILENCE, SILENCE));
    }

    private void passes(List<Step> script) {
        withEveryDriver(script, "reach: 25 write", (driver, result, store) -> {
            assertEquals(Cause.NONE, result.cause(), result.sentence());
            assertTrue(store.recovery().compareTo(RECOVERY) < 0, "recovered after " + store.recovery());
        });
    }

    @Test
    void aWriteThatTookEffectAlthoughItFailedIsShownWithItsRedirect() {
        List<Step> script = new ArrayList<>();
        Collections.nCopies(12, List.of(new Step(Behaviour.REDIRECT_AFTER_EFFECT, 0), REFUSAL))
                .forEach(script::addAll);
        withEveryDriver(script, "reach: 15 write", (driver, result, store) -> {
            String sentence = result.sentence();
            assertEquals(Cause.ANOMALY, result.cause(), sentence);
            assertTrue(sentence.contains("is recorded as failed"), sentence);
            boolean redirects = WITH_REDIRECTS.contains(driver);
            assertEquals(redirects, sentence.matches("(?s).*more than once, after the redirect .*"), sentence);
            History stored = Histories.read(result.directory().resolve("history.jsonl"));
            assertEquals(
                    redirects,
                    IntStream.range(0, stored.size())
                            .anyMatch(i -> String.valueOf(stored.resent(i)).startsWith("the redirect ")));
        });
    }

    @Test
    @TakesLong
    void aStoreThatNeverRecoversFails() {
        withEveryDriver(
                List.of(new Step(Behaviour.DIE, 0)),
                "",
                (driver, result, store) -> assertEquals(Cause.SYSTEM_FAILURE, result.cause(), result.sentence()));
    }

    private void withEveryDriver(List<Step> script, String condition, Contract contract) {
        List<Executable> checks = new ArrayList<>();
        for (String driver : StandInServer.FILES.keySet()) {
            FutureTask<Boolean> run = new FutureTask<>(() -> {
                try (StandIn store = new StandIn(script);
                        StandInServer server = new StandInServer(store)) {
                    contract.check(driver, run(driver, server, condition), store);
                    return true;
                } catch (AssertionError | Exception e) {
                    throw new AssertionError(driver + ": " + e, e);
                }
            });
            new Thread(run, "contract-" + driver).start();
            checks.add(run::get);
        }
        assertAll(checks);
    }

    /** The node is a process that does nothing, and the stand-in takes its port. */
    private RunResult run(String driver, StandInServer server, String condition) throws Exception {
        SystemDescription description =
                SystemFile.parse(driver + ".yaml", """
                name: stand-in
                description: A map that misbehaves.
                command: [sleep, 600]
                ready: ['true']
                driver:\s""" + driver + "\n" + StandInServer.FILES.get(driver));
        Systems systems = (scenario, files) -> {
            DescribedSystem system = new DescribedSystem(description, 1, files.nodes(), Map.of(), 1, Rig.plain());
            server.listen(driver, system.httpOf("n1"));
            return system;
        };
        Console display = Console.silent();
        return new ScenarioRun(
                        ScenarioFile.parse("contract.yaml", SCENARIO + condition),
                        new ScenarioRun.Setup(1, null, "test", systems, display),
                        new RunDirectory(Files.createDirectory(directory.resolve(driver))))
                .run();
    }
}
