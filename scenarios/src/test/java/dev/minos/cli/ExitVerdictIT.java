package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kinds of exit against faults, times and phases, in whole runs. {@code ExitRuleTest} has the rule's full table. */
final class ExitVerdictIT {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @TakesLong
    @CsvSource(delimiter = '|', textBlock = """
            # when      | how           | faults                                  | quiet | code | the verdict
            error       | panic+SIGABRT | disk-full n1                            | 1s    | 0 | Excused: n1 exited with code 134
            error       | SIGSEGV       | disk-full n1                            | 1s    | 1 | crashed with exit code 139
            no-room     | 1             | disk-full n1                            | 1s    | 0 | Excused: n1 exited with code 1
            after-error | panic+2       | disk-error n1 fsync                     | 5s    | 0 | Excused: n1 exited with code 2
            after-error | panic+2       | disk-error n1 fsync                     | 100ms | 0 | Excused: n1 exited with code 2
            after-error | forget+1      | disk-error n1 fsync                     | 100ms | 1 | lost
            final-read  | 1             | disk-full n1                            | 100ms | 0 | Excused: n1 exited with code 1
            resume      | 1             | disk-full n1; then 4s +200ms pause n1   | 1s    | 1 | crashed with exit code 1
            resume      | 1             | disk-error n1 read; 0s +200ms pause n1  | 1s    | 1 | crashed with exit code 1
            sigterm     | 1             | stop n1                                 | 1s    | 0 | Passed
            sigterm     | SIGSEGV       | stop n1                                 | 1s    | 1 | crashed with exit code 139
            sigterm     | SIGABRT       | roll n1                                 | 1s    | 1 | crashed with exit code 134
            restart     | worker        | kill n1                                 | 1s    | 0 | Excused: n1 logged
            resume      | worker        | pause n1; then 1s +200ms kill n1        | 1s    | 1 | a worker has ended
            resume      | worker        | kill n1; then 4s +200ms pause n1        | 1s    | 1 | a worker has ended
            restart     | hang          | kill n1; then 1s +200ms kill n1         | 1s    | 1 | did not recover
            """)
    void aFaultExcusesOnlyWhatItCanHaveCaused(
            String when, String how, String faults, String quiet, int code, String text) throws Exception {
        assumeTrue(VolatileDisk.obstacle() == null, VolatileDisk::obstacle);
        // By default, a node that never returns misses the bounds of liveness and recovery in the same second.
        String liveness = how.equals("hang") ? "recover-within: 30s" : "";
        Path scenario = Files.writeString(
                directory.resolve("exits.yaml"), """
                name: exits
                description: A few faults of one node.
                nodes: 1
                workload: {keys: 10, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 1s
                plan: ['0s +500ms %s']
                quiet: %s
                expect: {consistent: linearizable}
                %s
                """.formatted(faults.replace("; ", "', '"), quiet, liveness));
        expect(code, text, "run", "" + scenario, "--system=" + system(when, how), "--out=" + directory.resolve("runs"));
    }

    @Test
    @TakesLong
    void aValueThatKillsTheNodeIsAFindingThatRecurs() throws Exception {
        expect(
                1,
                "found 1: a node crashes",
                "search",
                "--system=" + system("large-value", "SIGSEGV"),
                "--faults=kill",
                "--time=30s",
                "--seed=1",
                "--stop-at-violation",
                "--replays=1",
                "--out=" + directory.resolve("runs"));
        assertTrue(
                Files.readString(directory.resolve("runs/latest/report.html")).contains("reproduced in 1 of 1"));
    }

    @Test
    @TakesLong
    void theJsonOfARunHasTheSymptomOfItsCrash() throws Exception {
        Path scenario = Files.writeString(directory.resolve("stop.yaml"), """
                name: stop
                description: Stops the node.
                nodes: 1
                workload: {keys: 1, clients: [{count: 1, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 1s
                plan: [0s +500ms stop n1]
                quiet: 1s
                expect: {consistent: linearizable}
                """);
        String system = "--system=" + system("sigterm", "panic+SIGABRT");
        expect(
                1,
                "\"symptom\" : \"last-words/panic: giving up",
                "run",
                "" + scenario,
                system,
                "--json",
                "--out=" + directory.resolve("runs"));
    }

    @Test
    @TakesLong
    void aCommandThatFailsAfterARestartDoesNotConvictAStoreThatMentionsASignal() throws Exception {
        Path system = system("sigterm", "1");
        Files.writeString(system, Files.readString(system) + """
                init: [echo, INFO installed crash handlers for SIGSEGV]
                after-start: [mkdir, '{home}/once']
                """);
        Path scenario = Files.writeString(directory.resolve("kill.yaml"), """
                name: kill
                description: One restart.
                nodes: 1
                workload: {keys: 10, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 1s
                plan: ['0s +500ms kill n1']
                expect: {consistent: linearizable}
                """);
        expect(
                2,
                "the store itself may have been ready",
                "run",
                scenario.toString(),
                "--system=" + system,
                "--out=" + directory.resolve("runs"));
    }

    private void expect(int code, String text, String... arguments) throws Exception {
        try (CommandProcess command = CommandProcess.start(directory, arguments)) {
            int actual = command.exitCode();
            String output = command.output().replaceAll("\\s+", " ");
            assertEquals(code, actual, output);
            assertTrue(output.contains(text) && !output.contains("testbed failed"), output);
        }
    }

    private Path system(String when, String how) throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        Path store = Path.of(Objects.requireNonNull(getClass().getResource("exiting_store.py"))
                .toURI());
        return Files.writeString(directory.resolve("system.yaml"), """
                name: exiting
                description: Ends at a chosen moment.
                nodes: 1
                command: [python3, -S, '%s', '{http}', '{data}', '%s', '%s']
                status: {get: /}
                requests:
                  write:
                    put: '/{key}'
                    body: '{value}'
                    answers: [{status: 200, means: ok}, {status: 500, means: unknown}]
                  read:
                    consistent: {get: '/{key}', answers: [{status: 404, means: absent}, {status: 200, means: ok}]}
                log:
                  allow: [{line: a worker has ended, faults: [kill], because: its input was cut short}]
                """.formatted(store, when, how));
    }
}
