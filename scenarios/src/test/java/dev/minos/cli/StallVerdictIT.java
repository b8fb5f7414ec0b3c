package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outage beyond the store's bound fails a run, unless Minos' proxies have caused it. */
final class StallVerdictIT {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @TakesLong
    @CsvSource(delimiter = '|', textBlock = """
            waits | 2s  | 1 | promises.recover-within
            waits | 20s | 0 | "outcome" : "expected"
            skips | 2s  | 2 | network: namespace
            """)
    void aStallCountsBeyondTheBoundAndWithoutProxies(String habit, String bound, int code, String text)
            throws Exception {
        assumeTrue(NamespaceTestbed.obstacle() == null, NamespaceTestbed::obstacle);
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        Path store = Path.of(Objects.requireNonNull(getClass().getResource("asking_store.py"))
                .toURI());
        Files.writeString(directory.resolve("store.yaml"), """
                name: asking
                description: Asks its peers before each write.
                nodes: 3
                promises: {recover-within: %s}
                command: [python3, '%s', '{http}', '{raft}', '{other-peers}', '{home}/../shared.db', %s]
                peers: {each: '{raft}'}
                requests:
                  read: {consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                errors: [{status: 503, means: fail}]
                """.formatted(bound, store, habit));
        Path scenario = Files.writeString(directory.resolve("cut.yaml"), """
                name: cut
                description: One node is cut off.
                nodes: 3
                workload: {keys: 2, timeout: 1s, clients: [{count: 3, rate: 10, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 1s
                plan: ['0s +6s isolate n1']
                quiet: 1s
                expect: {consistent: linearizable}
                """);
        ScriptedStore commands = new ScriptedStore(directory);

        commands.minos(code, "run " + scenario + " --no-preflight" + commands.system());

        String verdict = Files.readString(commands.runs().resolve("latest/verdict.json"));
        assertTrue(verdict.contains(text), verdict);
    }
}
