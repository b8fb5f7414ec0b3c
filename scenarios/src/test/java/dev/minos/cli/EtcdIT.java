package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.support.ExitCode;
import dev.minos.drivers.ShippedSystems;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.system.described.SystemDescription;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each request of the shipped file against a real etcd, under faults. */
@TakesLong
final class EtcdIT {
    private static final SystemDescription ETCD = ShippedSystems.named("etcd").orElseThrow();

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void requireEtcd() {
        assumeTrue(ETCD.obstacle() == null, ETCD::obstacle);
        assumeTrue(NamespaceTestbed.obstacle() == null, NamespaceTestbed::obstacle);
    }

    @ParameterizedTest
    @CsvSource({
        "lock-pauses, exclusion, violated",
        "watch, watch, kept",
        "set, consistent, kept",
        "list-append, consistent, kept",
        "membership, consistent, linearizable"
    })
    void theScenarioEndsAsExpected(String scenario, String mode, String verdict) throws Exception {
        Path out = directory.resolve("runs");
        try (CommandProcess run =
                CommandProcess.start(directory, "run", scenario, "--system", "etcd", "--out", out.toString())) {
            assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
        }
        JsonNode result =
                new ObjectMapper().readTree(out.resolve("latest/verdict.json").toFile());
        assertEquals(verdict, result.at("/modes/" + mode + "/verdict").asText());
    }

    @Test
    void eachOperationTakesEffect() throws Exception {
        try (CommandProcess probe = CommandProcess.start(
                directory, "probe", "--system", "etcd", "--faults", "--out", directory.toString())) {
            assertEquals(ExitCode.AS_EXPECTED, probe.exitCode(), probe::output);
            for (String name : List.of("compact", "defragment", "move-leader")) {
                assertTrue(probe.output().matches("(?s).*admin " + name + " n\\d: took effect.*"), probe::output);
            }
        }
    }

    /** etcd exits if no member responds while it joins. Here each node's first attempt does so, and leaves a file. */
    @Test
    void aNodeThatGivesUpJoiningIsStartedAgain() throws Exception {
        String givingUp = """
                command:
                  - sh
                  - -c
                  - 'case "$*" in *=existing*) [ -e tried ] || { touch tried data/partial; exit 1; } ;; esac; exec "$@"'
                  - sh
                """;
        Path system =
                Files.writeString(directory.resolve("etcd.yaml"), ETCD.text().replace("\ncommand:\n", "\n" + givingUp));
        Path scenario = Files.writeString(directory.resolve("replace.yaml"), """
                name: replace
                description: One member is replaced.
                nodes: 3
                workload: {keys: 2, clients: [{count: 3, rate: 20, mix: {write: 1, consistent-read: 1}}]}
                time: 3s
                schedule: [{fault: replace n2, for: 1s}]
                expect: {consistent: linearizable}
                """);
        Path out = directory.resolve("runs");
        try (CommandProcess run = CommandProcess.start(
                directory, "run", scenario.toString(), "--system", system.toString(), "--out", out.toString())) {
            assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
        }
        assertTrue(Files.exists(out.resolve("latest/nodes/n2/tried")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/mod_revision, key-encoding | /version, key-encoding | must be positions in one log",
                "{next-version} | {last-version} | The watch delivered the put",
                "name: http://{raft} | name: http://{http} | The list of members lacks n1, n2, n3"
            })
    void thePreflightFindsAMistake(String right, String wrong, String sentence) throws Exception {
        Path file =
                Files.writeString(directory.resolve("wrong.yaml"), ETCD.text().replace(right, wrong));
        try (CommandProcess probe = CommandProcess.start(
                directory,
                "probe",
                "--system",
                file.toString(),
                "--out",
                directory.resolve("probes").toString())) {
            assertEquals(ExitCode.UNREADABLE_INPUT, probe.exitCode(), probe::output);
            assertTrue(probe.output().contains(sentence), probe::output);
        }
    }
}
